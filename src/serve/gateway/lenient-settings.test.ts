import { expect, test } from 'vitest';
import { GROUP_RESOURCE } from '../../engine/broker/configs/alter-configs.ts';
import { NO_CODECS } from '../../engine/kernel/codecs.ts';
import { makeRequest } from '../../engine/protocol/frames.ts';
import { timingProfile } from '../../engine/world/timing-profile.ts';
import { servedScenario } from '../options.ts';
import type { ClusterOptions } from '../run/api.ts';
import { ServedRun } from '../run/served-run.ts';
import { lenientSettingsCheck } from './lenient-settings.ts';

const LOWERED_LIMITS = Object.entries(timingProfile('fast', 'kraft').brokerConfigs).filter(([name]) =>
  /^group\.\w+\.(min|max)\./.test(name),
);

function warningsOf(options: ClusterOptions, groupConfigs: Record<string, string>, via = 'request'): string[] {
  const lines: string[] = [];
  const run = new ServedRun(servedScenario(options, null), NO_CODECS);
  const check = lenientSettingsCheck(run, (line) => void lines.push(line));
  const configs = Object.entries(groupConfigs).map(([name, value]) => ({ name, value, configOperation: 0 }));
  const body = { resources: [{ resourceType: GROUP_RESOURCE, resourceName: 'billing', configs }], validateOnly: false };
  if (via === 'command') run.issue({ type: 'alterConfig', group: 'billing', set: groupConfigs });
  else check(makeRequest({ api: 'IncrementalAlterConfigs', version: 1, correlationId: 1, clientId: 'shop', body }));
  run.stop();
  return lines;
}

test.each(LOWERED_LIMITS)("a value causes a warning exactly if it needs the profile's %s", (limit, value) => {
  const name = limit.replace(/^group\.(\w+)\.(min|max)/, '$1');
  const warning = [expect.stringContaining(`${name}=${value}. The fast timing accepts that`)];
  expect(warningsOf({}, { [name]: value })).toEqual(warning);
  expect(warningsOf({}, { [name]: value }, 'command')).toEqual(warning);
  expect(warningsOf({ brokerConfigs: { [`group.${name}`]: value } }, {})).toEqual(warning);
  expect(warningsOf({}, { [name]: '15000' })).toEqual([]);
  expect(warningsOf({}, { [name]: '1' })).toEqual([]);
  expect(warningsOf({ brokerConfigs: { [limit]: value } }, { [name]: value })).toEqual([]);
  expect(warningsOf({ timing: 'kafka' }, { [name]: value })).toEqual([]);
});
