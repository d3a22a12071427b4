import { useEffect, useMemo, useState } from 'react';
import { importOfScenario, parseImport, type ImportResult } from '../../app/files/parse-import.ts';
import { resolveInWorker } from '../../app/lessons/resolve-in-worker.ts';
import { hasCues } from '../../scenario/format/has-cues.ts';
import { parseScenarioJson } from '../../scenario/format/parse-scenario.ts';

/** Parses the text to import. A scenario with cues has no result until a Worker has played it. */
export function useImport(
  text: string,
  withProducers: boolean,
): { readonly given: ImportResult | null; readonly isResolving: boolean } {
  const parsed = useMemo(
    () => (text.trim() === '' ? null : parseImport(text, { withProducers })),
    [text, withProducers],
  );
  const script = useMemo(() => {
    const json = parsed?.ok === false ? parseScenarioJson(text) : null;
    return json?.ok === true && hasCues(json.value) ? json.value : null;
  }, [parsed, text]);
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
