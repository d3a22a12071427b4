import type { WhyQuestion } from '../projection/why/why-view.ts';
import type { Session } from '../runtime/api/session.ts';
import { dockOf } from './store/panels.ts';
import { changeLook, type PlaygroundStore } from './store/playground-store.ts';

/** Finds out why something is as it is, and shows the answer beside the stage; null closes it. */
export function askWhy(store: PlaygroundStore, session: Pick<Session, 'askWhy'>, question: WhyQuestion | null): void {
  store.setState({ why: question === null ? null : { question, isAnswered: false, answer: null } });
  if (question === null) return;
  const { look } = store.getState();
  changeLook(store, { menu: null, panelOpen: true, files: dockOf(look, 'files') === 'right' ? null : look.files });
  void session.askWhy(question).then((answer) => {
    // Meanwhile the reader may have asked something else.
    store.setState((state) =>
      state.why?.question === question ? { why: { question, isAnswered: true, answer } } : state,
    );
  });
}

/** Asks what a link asks, or a reader asked before there was a run to ask, once it stands. */
export function askWhatIsOpen(store: PlaygroundStore, session: Pick<Session, 'askWhy'>): void {
  const { why } = store.getState();
  if (why !== null && why.answer === null) askWhy(store, session, why.question);
}
