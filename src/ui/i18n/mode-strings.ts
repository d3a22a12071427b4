import type { ClusterMode } from '../../engine/world/scenario.ts';
import type { ControlPlaneStrings } from '../../projection/story/narration/report.ts';
import type { QuorumServerView } from '../../projection/view.ts';

/** What is wrong with a broker's ZooKeeper session, or with its heartbeats to the KRaft controller. */
export type SessionFault = 'expired' | 'cut' | 'cutExpired' | 'lost' | 'none' | 'connecting';

/** The strings that differ between KRaft and ZooKeeper. */
export interface ModeStrings extends ControlPlaneStrings {
  /** What Highwater models in this mode. */
  readonly source: string;
  /** The name of all quorum servers together. */
  readonly servers: string;
  readonly eachServer: string;
  readonly roles: Readonly<Record<QuorumServerView['role'], string>>;
  readonly controllerFact: (id: number, epoch: number) => string;
  readonly session: Readonly<Record<SessionFault, string>>;
  readonly sessionShort: Readonly<Record<SessionFault, string>>;
  readonly sessionless: string;
  readonly sessionEndsIn: (state: string, seconds: number) => string;
  readonly metadataUnknown: string;
  readonly showMetadata: string;
  readonly showMetadataHint: string;
  readonly electWithoutQuorum: string;
  readonly noQuorumStatus: string;
  readonly legacy: Readonly<Record<'title' | 'note' | 'replay', string>>;
}

export type StringsByMode = Readonly<Record<ClusterMode, ModeStrings>>;
