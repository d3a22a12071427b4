import type { World } from '../../engine/world/world-state.ts';
import { FlowService } from '../../projection/flow/flow-service.ts';
import type { SentMessage } from '../../projection/flow/recording.ts';
import type { WhyStep } from '../../projection/why/why-view.ts';
import type { FromViewPort, ToViewPort } from '../api/messages.ts';
import type { BranchView } from '../history/branch-view.ts';
import { explainMessage } from '../../projection/why/message-rule.ts';

export interface FlowPanel {
  readonly take: (message: Extract<ToViewPort, { type: 'watchFlow' | 'openMessage' }>, world: World | null) => void;
  readonly show: (world: World) => void;
  readonly forget: () => void;
}

/** Serves the message flow panel and requests to inspect a message. */
export function flowPanel(post: (message: FromViewPort) => void, branch: () => BranchView): FlowPanel {
  const service = new FlowService();
  const show = (world: World): void => {
    const view = service.show(branch().line.again(), world.nowUs);
    if (view !== null) post({ type: 'flow', view });
  };
  return {
    take: (message, world) => {
      if (message.type === 'watchFlow') {
        service.look(message.watch);
        if (world !== null) show(world);
        return;
      }
      const because = ({ id }: SentMessage): readonly WhyStep[] =>
        explainMessage(branch().explanationContext(), id)?.steps ?? [];
      const opened =
        world === null ? null : service.open(branch().line.again(), message.id, { nowUs: world.nowUs, because });
      post({ type: 'messageOpened', request: message.request, opened });
    },
    show,
    forget: () => service.forget(),
  };
}
