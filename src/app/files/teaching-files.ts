import { MAX_PROGRESS_CHARS, parseScenarioJson } from '../../scenario/format/parse-scenario.ts';
import { isObject } from '../../scenario/format/schema.ts';
import type { DialogName } from '../store/menus-and-dialogs.ts';

/** Returns the dialog for a text that looks like a lesson, a course, progress or results. That dialog reports any errors. */
export function teachingDialogFor(text: string): DialogName | null {
  const json = parseScenarioJson(text, MAX_PROGRESS_CHARS);
  if (!json.ok || !isObject(json.value)) return text.includes('#/1/result/') ? 'teaching' : null;
  if ('lessons' in json.value || 'finished' in json.value) return 'lessons';
  return 'task' in json.value || ('script' in json.value && 'run' in json.value) ? 'writeLesson' : null;
}
