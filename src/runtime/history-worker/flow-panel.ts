import type { World } from '../../engine/world/world-state.ts';
import { FlowService } from '../../projection/flow/flow-service.ts';
import type { RunReplayer, SentMessage } from '../../projection/flow/recording.ts';
import type { WhyStep } from '../../projection/why/why-view.ts';
import type { FromViewPort, ToViewPort } from '../api/messages.ts';

/** Gives access to the history of the displayed run. */
export interface HistoryAccess {
  readonly again: (world: World) => RunReplayer;
  readonly because: (sent: SentMessage, world: World) => readonly WhyStep[];
}

export interface FlowPanel {
  readonly take: (message: Extract<ToViewPort, { type: 'watchFlow' | 'openMessage' }>, world: World | null) => void;
  readonly show: (world: World) => void;
  readonly forget: () => void;
}

/** Serves the message flow panel and requests to inspect a message. */
export function flowPanel(post: (message: FromViewPort) => void, past: HistoryAccess): FlowPanel {
  const service = new FlowService();
  const show = (world: World): void => {
    const view = service.show(past.again(world), world.nowUs);
    if (view !== null) post({ type: 'flow', view });
  };
  return {
    take: (message, world) => {
      if (message.type === 'watchFlow') {
        service.look(message.watch);
        if (world !== null) show(world);
        return;
      }
      const because = (sent: SentMessage): readonly WhyStep[] => (world === null ? [] : past.because(sent, world));
      const opened =
        world === null ? null : service.open(past.again(world), message.id, { nowUs: world.nowUs, because });
      post({ type: 'messageOpened', request: message.request, opened });
    },
    show,
    forget: () => service.forget(),
  };
}
