import type { RecordView } from '../../projection/focus/record-view.ts';
import type { Selected } from '../../scenario/links/view-state.ts';

export type DialogName =
  | 'createTopic'
  | 'addProducer'
  | 'addConsumer'
  | 'newCluster'
  /** This one takes the place of the stage instead of covering it. */
  | 'breakIt'
  | 'recentRuns'
  | 'lessons'
  | 'writeLesson'
  | 'teaching'
  | 'handIn'
  | 'learners'
  | 'onCall'
  | 'topicSettings'
  | 'deleteRecords'
  | 'reassign'
  | 'electLeader'
  | 'corruptPage'
  | 'addPartitions'
  | 'deleteTopic'
  | 'resetOffsets'
  | 'quota'
  | 'branches'
  | 'glossary'
  | 'palette'
  | 'shortcuts'
  | 'share'
  | 'save'
  | 'gif'
  | 'open';

/** A partition menu always refers to the focused partition. */
export type OpenMenu =
  | MachineMenuTarget
  | RecordTarget
  | { readonly kind: 'partition'; readonly at: ViewportPoint }
  | { readonly kind: 'topic'; readonly topic: string; readonly at: ViewportPoint }
  | { readonly kind: 'group'; readonly group: string; readonly at: ViewportPoint }
  /** The form that splits the network. `host` starts on the side that is cut off. */
  | { readonly kind: 'split'; readonly host: string; readonly at: ViewportPoint }
  | { readonly kind: 'ensemble'; readonly at: ViewportPoint };

/** The record whose details are open. It holds the replica's records as they were, because the log moves on. */
export interface RecordTarget {
  readonly kind: 'record';
  readonly key: string;
  readonly brokerId: number;
  readonly records: readonly RecordView[];
  readonly index: number;
  readonly at: ViewportPoint;
}

export interface MachineMenuTarget {
  readonly kind: 'machine' | 'link';
  readonly host: string;
  /** The other end, for a link. */
  readonly peer: string | null;
  readonly at: ViewportPoint;
}

/** The position of a menu in viewport pixels. */
export interface ViewportPoint {
  readonly x: number;
  readonly y: number;
}

export type MenuSubject = Exclude<Selected, { kind: 'message' }>;

export function menuOf(subject: MenuSubject, at: ViewportPoint): OpenMenu {
  switch (subject.kind) {
    case 'machine':
      return { ...subject, peer: null, at };
    case 'link':
      return { kind: 'link', host: subject.a, peer: subject.b, at };
    case 'partition':
      return { kind: 'partition', at };
    case 'quorum':
      return { kind: 'ensemble', at };
    default:
      return { ...subject, at };
  }
}
