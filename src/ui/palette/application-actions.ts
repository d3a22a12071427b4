import type { Playground } from '../../app/playground.ts';
import { isExecutable } from '../../projection/application-code.ts';
import type { PanelDictionary } from '../i18n/panel-strings-en.ts';
import { sendCommands } from '../menus/use-send.ts';
import { withSubject, type ActionDraft, type PaletteAction } from './action.ts';

/** Returns the actions that set or clear the crash mark of each application. */
export function applicationActions(playground: Playground, { code }: PanelDictionary): readonly PaletteAction[] {
  const instances = playground.store.getState().view.applications?.instances ?? [];
  return instances.flatMap(({ host, spec, crashLine }) => {
    const mark = (line: number | null): ActionDraft => ({
      id: `crashAtLine ${line}`,
      icon: 'bolt',
      text: line === null ? code.editor.clearCrash : code.editor.crashBefore(line),
      does: 'kill' as const,
      press: () => sendCommands(playground, [{ type: 'crashAtLine', client: host, line }]),
    });
    const lines = spec.program.flatMap((name, i) => (isExecutable(name) ? i + 1 : []));
    return withSubject(
      host,
      lines.map((line) => mark(line === crashLine ? null : line)),
    );
  });
}
