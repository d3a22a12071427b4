import { unusualLinksOf } from '../../../projection/links.ts';
import { messageId } from '../../../projection/messages.ts';
import type { LearnerPage } from '../learner-page.test-support.tsx';
import type { Oracle } from '../oracle.ts';
import { check, checkStatements, countStatements } from '../properties.ts';
import type { Screen } from '../screen.ts';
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
  checkMessageLabels(scene, control);
}

function checkRoles(scene: Element, raft: RaftOracle): void {
  const cards = all(scene, '[data-controller]');
  const ids = cards.map((card) => numberAt(card, 'data-controller'));
  check(ids.join() === raft.controllerIds.join(), 'every controller is drawn', ids.join());
  for (const [i, id] of ids.entries())
    checkLabel(ROLE_STATEMENTS, textOf(cards[i]?.querySelector('.controller-role') ?? null), { raft, id });
}

function checkMessageLabels(scene: Element, { oracle, recording, messages }: ControlOracle): void {
  const held = oracle.world.runners.flatMap(unusualLinksOf).flatMap(({ link }) => link.held);
  for (const drawn of all(scene, '[data-message]')) {
    const id = parseInt(drawn.getAttribute('data-message') ?? '');
    const label = drawn.getAttribute('aria-label') ?? '';
    const packet =
      held.find((one) => messageId(one) === id) ?? messages.findLast((sent) => messageId(sent.packet) === id)?.packet;
    check(packet !== undefined && packet.message !== null, 'a drawn message is a real one', label);
    const subject = { message: packet.message, request: recording.requestOf(packet)?.message };
    checkLabel(MESSAGE_STATEMENTS, label.slice(label.indexOf(': ') + 2), subject);
  }
}
