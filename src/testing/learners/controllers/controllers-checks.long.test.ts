// @vitest-environment dom
import { expect, test } from 'vitest';
import { setUiState } from '../../../app/store/playground-store.ts';
import { required } from '../../../engine/kernel/assert.ts';
import { ControllersPage } from '../../../ui/stage/controllers/controllers-page.test-support.ts';
import type { ControllersFrameName } from '../../controllers-frames.ts';
import { PropertyFailure } from '../properties.ts';
import { readScreen } from '../screen.ts';
import { checkControllers } from './controllers-properties.ts';

/** A change to the HTML of the first element that matches a selector, and the property that must notice it. */
type Forgery = readonly [selector: string, from: string | RegExp, to: string, property: string];

const ROW = 'a row that is drawn as committed is on a majority';
const BALLOT = 'a ballot shows the response that has reached the candidate';
const ZNODE = 'a znode is drawn as ZooKeeper has it';
const STEPS = 'the steps of the controller are what it does';

const FORGERIES: Readonly<Partial<Record<ControllersFrameName, readonly Forgery[]>>> = {
  uncommitted: [
    ['.control-scene', 'control-scene', 'other', 'the control plane is drawn'],
    ['[data-controller]', 'data-controller', 'data-other', 'every controller is drawn'],
    ['[data-role=standby]', 'Standby', 'Active', 'Active'],
    ['[data-role=standby]', 'Standby', 'Idle', 'every label is checked'],
    ['.machine-name.dead', 'dead', 'live', 'a machine has the sign of its state'],
    ['[data-high-watermark]', /="(\d+)"/, '="1$1"', 'the high watermark is the end of the committed records'],
    ['.metadata-row.uncommitted', 'uncommitted', 'committed', ROW],
    ['.metadata-row.committed', 'committed"', 'committed" data-epoch="9"', 'a log shows its records'],
    ['.metadata-row.committed', 'row committed', 'row uncommitted', 'a committed row is drawn as committed'],
    ['.metadata-row.committed', 'row committed', 'row unknown', 'a row says whether it is committed'],
    ['.metadata-row.committed', 'row committed', 'row diverged', 'a row that is drawn as diverged has been replaced'],
    [
      '.metadata-row.committed',
      'row committed',
      'row mine committed',
      'a marked row is the change that the user asked for',
    ],
    ['.metadata-row.mine', /.*/s, '', 'a log shows its end'],
    ['.metadata-row.mine', 'title="Config of orders', 'title="Topic orders', 'Topic'],
    ['.metadata-summary', 'summary', 'summary snapshot', 'a drawn snapshot was written or fetched'],
    ['[data-post] text', /\d+</, '7<', 'a post shows what the leader knows of a log'],
    ['[data-metadata-offset]', /\d+</, '7<', 'an observer shows how far it has replayed'],
    ['.observer-status', '</p>', 'fenced</p>', 'an observer shows whether it is fenced'],
    ['.observer-status', '</p>', '9 behind</p>', 'a log counts the committed records that it lacks'],
    ['.record-line .record-text', 'Not committed yet', 'Committed', 'the decoded record is in a log'],
    ['.narrator h1', '2 of 3', '3 of 3', 'will be committed once'],
  ],
  vote: [
    ['.election table', 'awaited">', 'granted">', BALLOT],
    ['.election table', 'granted">', 'silent">', BALLOT],
    ['.election table', 'awaited">', 'silent">', 'a ballot is awaited only from a running voter'],
    ['.ballot-count', '1 of 3', '2 of 3', 'an election counts its votes'],
    ['.election .candidates', /10\d/, '102', 'an election names its candidates'],
    ['.election', 'data-stage', 'data-other', 'an election in progress is drawn'],
    ['[data-message][aria-label*="Vote for"]', 'Vote for 10', 'Vote for 20', 'Pre-vote|Vote'],
    ['[data-message]', 'data-message="', 'data-message="9', 'a drawn message is a real one'],
  ],
  diverged: [
    ['.metadata-row.diverged', 'row diverged', 'row committed', ROW],
    ['.metadata-row.diverged', 'row diverged', 'row uncommitted', 'a replaced row is drawn as diverged'],
  ],
  truncated: [['.metadata-mark.struck', /\d+<\/s>/, '99</s>', 'the struck records were truncated']],
  noQuorum: [['.meanwhile', 'Writes and reads', 'Writes with acks=all', 'Writes with acks=all']],
  sessions: [
    ['[data-server] .following', 'Follower', 'Leader', 'Leader|Follower'],
    ['[data-session=b1]', /Expires in \d+ s/, 'Session', 'Session'],
    ['[data-znode="/brokers/ids/1"]', 'ephemeral', 'deleted', ZNODE],
    ['[data-znode="/controller"] .value', '3', '2', 'a znode names the broker whose session owns it'],
    ['.znode.state', '[1,2,3]', '[2,3]', ZNODE],
    ['[data-set]', /data-set="3"(.*)broker 3/s, 'data-set="2"$1broker 2', 'a drawn watch is held by a server'],
    ['[data-set]', 'broker 3', 'broker 2', 'a watch names its brokers'],
    ['[data-watched]', '</p>', '<span data-fired="2">2</span></p>', 'a watch that is drawn as fired has just fired'],
    ['.ensemble-head p', '<p', '<p data-write="1"', 'a write is drawn as pending until it is committed'],
    ['.has-write', 'has-write', 'awaits-write', 'a write shows the acknowledgments that have reached the leader'],
  ],
  watch: [
    ['.narrator h1', '1<', '2<', 'so ZooKeeper deleted its znode'],
    ['[data-fired]', /.*/s, '', 'a watch that has just fired is drawn'],
  ],
  loading: [
    ['[role=progressbar]', 'valuenow="', 'valuenow="1', 'the progress bar is made of real requests'],
    ['.work-progress', /.*/s, '', 'a loading controller has a progress bar'],
    ['[data-step=active]', 'data-step="active', 'data-step="done', STEPS],
    ['[data-step=pending]', 'data-step="pending', 'data-step="done', STEPS],
    ['.work-progress', '</div>', '</div><p>It elected 2 leaders.</p>', 'the controller counts its elections'],
  ],
  failovers: [
    ['.failover dt', /\d+ reads/, '7 reads', 'a compared failover is a real one'],
    ['.failover', /.*/s, '', 'the first and the latest failover are compared'],
  ],
};

function brokenProperty({ page }: ControllersPage): string | null {
  try {
    checkControllers(page, readScreen(page), page.session.oracle());
    return null;
  } catch (error) {
    if (error instanceof PropertyFailure) return error.property;
    throw error;
  }
}

function expectToFail(shown: ControllersPage, [selector, from, to, property]: Forgery): void {
  const real = required(shown.all(selector)[0], selector);
  const holder = document.createElement('div');
  holder.innerHTML = real.outerHTML.replace(from, to);
  const forged = holder.firstElementChild ?? holder;
  real.replaceWith(forged);
  expect.soft(brokenProperty(shown) ?? 'nothing', forged.outerHTML).toContain(property);
  forged.replaceWith(real);
}

test.each(Object.keys(FORGERIES) as ControllersFrameName[])('each forgery of the %s frame fails', async (frame) => {
  const shown = await ControllersPage.at(frame);
  for (const forgery of FORGERIES[frame] ?? []) expectToFail(shown, forgery);
  expect(brokenProperty(shown)).toBeNull();
});

test('a vote that its only candidate can still win fails if it is drawn as split', async () => {
  const shown = await ControllersPage.at('vote');
  await shown.until(/^Controller \d+ asks for votes/);
  expectToFail(shown, ['.election', 'data-stage="vote"', 'data-stage="split"', 'a split vote cannot be won']);
  expect(brokenProperty(shown)).toBeNull();
});

test.each([
  ['standbys', 'observer', /^Broker 1 has replayed the metadata log/],
  ['fiveServers', 'ensemble', /^ZooKeeper commits a write once 3 of its 5/],
] as const)('in the %s frame, the sentence for a paragraph about the %s is true', async (frame, kind, headline) => {
  const shown = await ControllersPage.at(frame);
  setUiState(shown.page.playground.store, { subjects: [{ kind }] });
  await shown.until(headline);
  expect(brokenProperty(shown)).toBeNull();
});
