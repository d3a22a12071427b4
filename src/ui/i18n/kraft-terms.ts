import type { Dictionary } from './en.ts';

/** Returns a dictionary in which the strings about ZooKeeper and its sessions are replaced by their KRaft equivalents. */
export function withKRaftTerms(strings: Dictionary): Dictionary {
  const { controlPlane: kraft, stage, flow, header, operator, sharing, legacy } = strings;
  const { fenced } = kraft.registrations;
  return {
    ...strings,
    stage: {
      ...stage,
      roles: kraft.roles,
      controllerFact: kraft.controllerFact,
      sessionEndsIn: kraft.fencedIn,
      session: {
        ...stage.session,
        expired: fenced,
        cutExpired: kraft.cutAndFenced,
        lost: kraft.noHeartbeats,
        none: fenced,
      },
      sessionShort: { ...stage.sessionShort, expired: fenced, cutExpired: fenced, none: fenced },
      roleText: { ...stage.roleText, sessionless: fenced, metadataUnknown: kraft.unavailable },
      simple: { ...stage.simple, untilExpiry: kraft.untilFenced },
    },
    flow: { ...flow, ensemble: kraft.controllers, separatesServers: kraft.separateControllers },
    legacy: {
      ...legacy,
      title: inRelease44(legacy.title),
      note: inRelease44(legacy.note),
      playToday: inRelease44(legacy.playToday),
    },
    header: { ...header, source: kraft.source },
    operator: {
      ...operator,
      znode: kraft.showLog,
      znodeHint: '__cluster_metadata',
      electWithoutQuorum: kraft.electWithoutQuorum,
    },
    sharing: { ...sharing, composeHint: kraft.composeHint },
  };
}

function inRelease44(text: string): string {
  return text.replace('Kafka 3.9', 'Kafka 4.4');
}
