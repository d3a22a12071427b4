import type { WhyQuestion } from '../projection/why/why-view.ts';
import type { Session } from '../runtime/api/session.ts';
import { setUiState, type PlaygroundStore } from './store/playground-store.ts';

/** Requests an explanation and shows it beside the stage. Null closes it. */
export function requestExplanation(
  store: PlaygroundStore,
  session: Pick<Session, 'requestExplanation'>,
  question: WhyQuestion | null,
): void {
  store.setState({ why: question === null ? null : { question, isAnswered: false, answer: null } });
  if (question === null) return;
  const { uiState } = store.getState();
  setUiState(store, {
    menu: null,
    files: uiState.isShortViewport ? null : uiState.files,
  });
  void session.requestExplanation(question).then((answer) => {
    // The user may have asked another question in the meantime.
    store.setState((state) =>
      state.why?.question === question ? { why: { question, isAnswered: true, answer } } : state,
    );
  });
}

/** Sends a question that came from a link or was asked before the run was open. */
export function requestPendingExplanation(store: PlaygroundStore, session: Pick<Session, 'requestExplanation'>): void {
  const { why } = store.getState();
  if (why !== null && why.answer === null) requestExplanation(store, session, why.question);
}
