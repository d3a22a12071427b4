import { serversOf } from '../../../engine/world/cluster-image.ts';
import { unusualLinksOf } from '../../../projection/links.ts';
import { messageId } from '../../../projection/messages.ts';
import type { LearnerPage } from '../learner-page.test-support.tsx';
import type { Oracle } from '../oracle.ts';
import { check, checkStatements, countStatements } from '../properties.ts';
import type { Screen } from '../screen.ts';
import { numbersIn } from '../statements.ts';
import type { ControlOracle } from './control-oracle.ts';
import { recordingOf } from './control-recording.ts';
import { checkControllerWork } from './controller-work-properties.ts';
import { all, checkLabel, numberAt, textOf } from './drawn.ts';
import { checkElection } from './election-properties.ts';
import { EnsembleOracle } from './ensemble-oracle.ts';
import { checkEnsemble } from './ensemble-properties.ts';
import { ENSEMBLE_STATEMENTS, SERVER_STATEMENTS, SESSION_STATEMENTS } from './ensemble-statements.ts';
import { checkFailovers } from './failover-properties.ts';
import { MESSAGE_STATEMENTS } from './message-statements.ts';
import { checkMetadataLogs } from './metadata-log-properties.ts';
import { QUORUM_STATEMENTS } from './quorum-statements.ts';
import { RaftOracle } from './raft-oracle.ts';
import { RAFT_STATEMENTS, ROLE_STATEMENTS } from './raft-statements.ts';
import { RECORD_TITLES } from './record-titles.ts';

countStatements([
  ...RAFT_STATEMENTS,
  ...ROLE_STATEMENTS,
  ...RECORD_TITLES,
  ...ENSEMBLE_STATEMENTS,
  ...SERVER_STATEMENTS,
  ...SESSION_STATEMENTS,
  ...QUORUM_STATEMENTS,
  ...MESSAGE_STATEMENTS,
]);

/** Compares the English drawing of Controllers and its narration with the trace, the packets and the engine's state. */
export function checkControllers(page: LearnerPage, screen: Screen, oracle: Oracle): void {
  if (screen.level !== 'controllers') return;
  const scene = page.container.querySelector('.control-scene, .failover-comparison');
  check(scene !== null, 'the control plane is drawn', screen.text);
  const { line } = page.session.shown;
  const recording = recordingOf(line, oracle.world.nowUs);
  const control = oracle.isKRaft ? new RaftOracle(oracle, recording) : new EnsembleOracle(oracle, recording);
  if (scene.classList.contains('failover-comparison')) return checkFailovers(scene, control, line);
  const text = `${screen.narrator}${textOf(scene)}`;
  if (control instanceof RaftOracle) {
    checkRoles(scene, control);
    checkMetadataLogs(scene, control, page.playground.store.getState().uiState.showsDetails);
    checkElection(scene, control);
    checkStatements(RAFT_STATEMENTS, text, control);
  } else {
    checkEnsemble(scene, control);
    checkControllerWork(scene, control);
    checkStatements(ENSEMBLE_STATEMENTS, text, control);
  }
  checkStatements(QUORUM_STATEMENTS, text, control);
  checkMachineSigns(scene, control);
  checkMessageLabels(page, control);
}

function checkRoles(scene: Element, raft: RaftOracle): void {
  const cards = all(scene, '[data-controller]');
  const ids = cards.map((card) => numberAt(card, 'data-controller'));
  check(ids.join() === raft.controllerIds.join(), 'every controller is drawn', ids.join());
  for (const card of cards)
    for (const label of all(card, '.controller-role > :not(.fetch-timer)'))
      checkLabel(ROLE_STATEMENTS, textOf(label), { raft, id: numberAt(card, 'data-controller') });
}

/** An isolated machine has no link to any controller or ZooKeeper server. */
function checkMachineSigns(scene: Element, { oracle }: ControlOracle): void {
  const quorum = serversOf(oracle.world).filter(({ quorumId }) => quorumId !== null);
  for (const name of all(scene, '.machine-name')) {
    const [id = -1] = numbersIn(name.textContent);
    const { host } = oracle.runner(name.textContent.startsWith('zk') ? `zk${id}` : id).environment.spec;
    const peers = quorum.filter((server) => server.host !== host);
    const signs = {
      dead: oracle.isDown(host),
      paused: oracle.status(host) === 'paused',
      isolated: peers.length > 0 && peers.every((peer) => oracle.isCut(host, peer.host)),
      live: true,
    };
    const [sign = ''] = Object.entries(signs).find(([, holds]) => holds) ?? [];
    check(name.classList.contains(sign), 'a machine has the sign of its state', `${host} is ${sign}`);
  }
}

function checkMessageLabels({ container, playground }: LearnerPage, control: ControlOracle): void {
  for (const drawn of all(container, '[data-message]')) {
    const label = drawn.getAttribute('aria-label') ?? '';
    checkMessageLabel(
      label.slice(label.indexOf(': ') + 2),
      parseInt(drawn.getAttribute('data-message') ?? ''),
      control,
    );
  }
  // On a phone, a line above the drawing has the label of the first labelled message.
  const line = container.querySelector('.current-message .story-message');
  const { messages = [] } = playground.store.getState().stageStory ?? {};
  const first = messages.find(({ isLabelled, state }) => isLabelled && state !== 'waiting');
  if (line !== null) checkMessageLabel(textOf(line).replaceAll('|', ' ').trim(), first?.packetId ?? -1, control);
}

function checkMessageLabel(label: string, id: number, { oracle, recording, messages }: ControlOracle): void {
  const held = oracle.world.runners.flatMap(unusualLinksOf).flatMap(({ link }) => link.held);
  const sent = messages.findLast(({ packet }) => messageId(packet) === id);
  const packet = sent?.packet ?? held.find((one) => messageId(one) === id);
  check(packet !== undefined && packet.message !== null, 'a drawn message is a real one', label);
  const request = recording.requestOf(packet);
  checkLabel(MESSAGE_STATEMENTS, label, {
    message: packet.message,
    request: request?.message,
    place: (request ?? sent)?.place,
  });
}
