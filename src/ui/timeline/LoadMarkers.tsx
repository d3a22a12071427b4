import { useMemo } from 'react';
import type { ActionCommand } from '../../projection/issued-commands.ts';
import { changeLabel } from '../charts/change-labels.ts';
import { usePanelStrings, usePlayground } from '../context/playground-context.tsx';
import { Markers } from './Markers.tsx';
import type { Span } from './span.ts';

/** The commands that the timeline marks in every run. */
const MARKED: ReadonlySet<ActionCommand['type']> = new Set([
  'killProcess',
  'stopProcess',
  'pauseProcess',
  'resumeProcess',
  'powerOff',
  'start',
  'zone',
  'siteReload',
  'fillDisk',
  'freeDisk',
  'failDisk',
  'healDisk',
  'replaceDisk',
  'corruptPage',
  'slowDisk',
  'cutLink',
  'healLink',
]);

/** The timeline's markers for a run under load, which include the changes that its charts mark. */
export function LoadMarkers(span: Span) {
  const strings = usePanelStrings();
  const servers = usePlayground(({ view }) => view.run.servers);
  const actions = usePlayground(({ view }) => view.load?.changes);
  const changes = useMemo(
    () =>
      (actions ?? [])
        .filter(({ commands }) => !commands.some(({ type }) => MARKED.has(type)))
        .map((action) => ({ atUs: action.atUs, label: changeLabel(servers, strings, action) })),
    [actions, servers, strings],
  );
  return <Markers {...span} changes={changes} />;
}
