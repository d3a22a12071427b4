import type { ReportSubject } from '../../projection/story/narration/report-subject.ts';
import type { ReportText } from '../../projection/story/narration/report.ts';
import type { CloseUpReport } from './close-up-report.ts';

type About = readonly (ReportSubject | ReportSubject['kind'])[];

function subjectsOf(about: About): readonly ReportSubject[] {
  return about.map((one) => (typeof one === 'string' ? { kind: one } : one));
}

/** Returns a report on the control plane that is shown in place of the cluster's story. */
export function controlEvent(text: ReportText, atUs: number, ...about: About): CloseUpReport {
  return {
    ...text,
    atUs,
    rank: 'event',
    about: subjectsOf(['controlPlane', ...about]),
    question: { kind: 'controller' },
  };
}

/** Returns a report on a step of an election or of a controller's work. */
export function controlStep(text: ReportText, atUs: number, ...about: About): CloseUpReport {
  return { ...controlEvent(text, atUs, ...about), rank: 'step' };
}

/** Returns a report on the control plane that waits until the cluster's story has been told. */
export function controlState(text: ReportText, ...about: About): CloseUpReport {
  return { ...text, atUs: 0, rank: 'routine', about: subjectsOf(about), question: { kind: 'controller' } };
}

/** Returns a report on a quorum that has no majority or no leader. */
export function quorumOutage(text: ReportText, ...about: About): CloseUpReport {
  return { ...controlEvent(text, 0, ...about), question: { kind: 'quorum' } };
}
