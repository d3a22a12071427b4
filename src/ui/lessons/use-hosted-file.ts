import { useEffect, useEffectEvent, useState } from 'react';
import { assignmentId, assignmentText, type Assignment } from '../../lessons/assignment.ts';
import { sortedJson } from '../../lessons/format/lesson-json.ts';
import type { Parsed } from '../../scenario/format/schema.ts';
import { fetchHosted, rememberHostedFile } from './hosted-files.ts';

/** The file's name may still be being typed. */
const DELAY_MS = 250;

export type HostedState = 'checking' | 'missing' | 'otherContent' | 'otherVersion' | 'same';

/** Compares an assignment with a file beside the page. It looks again when the user returns, perhaps from uploading it. */
export function useHostedFile(assignment: Assignment, file: string | null): HostedState {
  const [loaded, setLoaded] = useState<{ readonly file: string; readonly hosted: Parsed<Assignment> } | null>(null);
  const onLoad = useEffectEvent((name: string, hosted: Parsed<Assignment>): void => {
    if (hosted.ok) rememberHostedFile(hosted.value, name);
    if (name === file) setLoaded({ file, hosted });
  });
  useEffect(() => {
    if (file === null) return undefined;
    const load = (): void => void fetchHosted(file).then((hosted) => onLoad(file, hosted));
    const timer = setTimeout(load, DELAY_MS);
    addEventListener('focus', load);
    return () => {
      clearTimeout(timer);
      removeEventListener('focus', load);
    };
  }, [file]);
  if (file === null) return 'missing';
  if (loaded?.file !== file) return 'checking';
  if (!loaded.hosted.ok) return 'missing';
  if (assignmentId(loaded.hosted.value) !== assignmentId(assignment)) return 'otherContent';
  return contentOf(loaded.hosted.value) === contentOf(assignment) ? 'same' : 'otherVersion';
}

function contentOf(assignment: Assignment): string {
  return sortedJson(JSON.parse(assignmentText(assignment)));
}
