import type { Dictionary } from './en.ts';

/** Returns a dictionary in which the strings about ZooKeeper and its sessions are replaced by their KRaft equivalents. */
export function withKRaftTerms(strings: Dictionary): Dictionary {
  const { controlPlane: kraft, stage, flow, header, operator, sharing, oldRules } = strings;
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
      belief: { ...stage.belief, sessionless: fenced, truthUnknown: kraft.unavailable },
      simple: { ...stage.simple, untilExpiry: kraft.untilFenced },
    },
    flow: { ...flow, ensemble: kraft.controllers, separatesServers: kraft.separateControllers },
    oldRules: {
      ...oldRules,
      title: inRelease44(oldRules.title),
      note: inRelease44(oldRules.note),
      playToday: inRelease44(oldRules.playToday),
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
