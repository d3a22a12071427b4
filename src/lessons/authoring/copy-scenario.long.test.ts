import { expect, test } from 'vitest';
import { runOfScenario } from '../../app/files/parse-import.ts';
import { lessonService } from '../../app/lessons/lesson-service.ts';
import { toSharedCommand } from '../../runtime/api/script.ts';
import { builtInScenarios } from '../../scenario/built-in/built-in-scenarios.ts';
import { variantsOf } from '../../scenario/built-in/built-in.ts';
import { commandsOfRun } from '../../scenario/links/exported-scenario.ts';
import { changesNothing } from '../../projection/read-only-commands.ts';
import { lessonOfRun } from './new-lesson.ts';
import { IS_SWEEP } from '../../testing/sweep/seeds.ts';

/** These cover an empty script, faults, clients' commands, operators' commands and ZooKeeper mode. */
const IN_CI = ['empty-cluster', 'kill-the-leader', 'transactions', 'add-a-broker', 'zombie-controller'];
const SCENARIOS = builtInScenarios.filter(({ name }) => IS_SWEEP || IN_CI.includes(name));

test.each(SCENARIOS.flatMap((one) => variantsOf(one).slice(-1)))(
  'a copy of $key has its commands and captions, and no cue has become a fixed time',
  (source) => {
    const { scenario } = source;
    const service = lessonService();
    const original = runOfScenario(scenario, 0);
    const draft = service.attachCues({ lesson: lessonOfRun('own-1', original), source });
    const { run, outcomes } = service.playDraft(draft);
    const fixedMs = [...source.source.commands, ...(source.source.captions ?? [])].map(({ atMs }) => atMs);
    for (const { at } of draft.script ?? [])
      expect([undefined, draft.run.openMs, ...fixedMs]).toContain(at.notBeforeMs);
    expect(outcomes.filter(({ ok }) => !ok)).toEqual([]);
    expect(run.scenario.commands.map(toSharedCommand)).toEqual(
      commandsOfRun(original).filter(({ atUs, command }) => atUs < run.momentUs || !changesNothing(command)),
    );
    expect(run.scenario.captions?.slice(0, -1).map(({ text }) => text) ?? []).toEqual(
      (scenario.captions ?? []).map(({ text }) => text),
    );
  },
);
