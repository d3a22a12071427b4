import { useEffect, useMemo, useState } from 'react';
import { importOfScenario, parseImport, type ImportResult } from '../../app/files/parse-import.ts';
import { resolveInWorker } from '../../app/lessons/resolve-in-worker.ts';
import { hasCues } from '../../scenario/format/has-cues.ts';
import { parseScenarioJson } from '../../scenario/format/parse-scenario.ts';
import type { ImportSource } from '../../kafka-tools/import/read-description.ts';

/** Parses the text and files to import. A scenario with cues has no result until a Worker has played it. */
export function useImport(
  text: string,
  files: readonly ImportSource[],
  withProducers: boolean,
): { readonly given: ImportResult | null; readonly isResolving: boolean } {
  const parsed = useMemo(() => {
    const sources = text.trim() === '' ? files : [...files, { name: '', text }];
    return sources.length === 0 ? null : parseImport(sources, { withProducers });
  }, [text, files, withProducers]);
  const script = useMemo(() => {
    const json = parsed?.ok === false && files.length === 0 ? parseScenarioJson(text) : null;
    return json?.ok === true && hasCues(json.value) ? json.value : null;
  }, [parsed, text, files]);
  const [resolved, setResolved] = useState<{ readonly script: unknown; readonly given: ImportResult } | null>(null);
  useEffect(() => {
    const controller = new AbortController();
    if (script !== null)
      void resolveInWorker(script, controller.signal).then((scenario) =>
        setResolved({ script, given: importOfScenario(scenario) }),
      );
    return () => controller.abort();
  }, [script]);
  if (script === null) return { given: parsed, isResolving: false };
  return resolved !== null && resolved.script === script
    ? { given: resolved.given, isResolving: false }
    : { given: null, isResolving: true };
}
