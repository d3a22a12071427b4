import type { World } from '../../engine/world/world-state.ts';
import { FlowDesk } from '../../projection/flow/flow-desk.ts';
import type { RunAgain, SentMessage } from '../../projection/flow/recording.ts';
import type { WhyStep } from '../../projection/why/why-view.ts';
import type { FromViewPort, ToViewPort } from '../api/messages.ts';

/** Gives access to the history of the displayed run. */
export interface Past {
  readonly again: (world: World) => RunAgain;
  readonly because: (sent: SentMessage, world: World) => readonly WhyStep[];
}

export interface FlowPanel {
  readonly take: (message: Extract<ToViewPort, { type: 'watchFlow' | 'openMessage' }>, world: World | null) => void;
  readonly show: (world: World) => void;
  readonly forget: () => void;
}

/** Serves the message flow panel and requests to inspect a message. */
export function flowPanel(post: (message: FromViewPort) => void, past: Past): FlowPanel {
  const desk = new FlowDesk();
  const show = (world: World): void => {
    const view = desk.show(past.again(world), world.nowUs);
    if (view !== null) post({ type: 'flow', view });
  };
  return {
    take: (message, world) => {
      if (message.type === 'watchFlow') {
        desk.look(message.watch);
        if (world !== null) show(world);
        return;
      }
      const because = (sent: SentMessage): readonly WhyStep[] => (world === null ? [] : past.because(sent, world));
      const opened = world === null ? null : desk.open(past.again(world), message.id, { nowUs: world.nowUs, because });
      post({ type: 'messageOpened', request: message.request, opened });
    },
    show,
    forget: () => desk.forget(),
  };
}
