import { useStore } from 'zustand';
import type { EditorState } from '../../app/script/editor-state.ts';
import type { ScriptEditor } from '../../app/script/script-editor.ts';
import { editors } from '../lessons/open-draft.ts';

/** Returns the open editor with its state. */
export function useEditor(): EditorState & { readonly editor: ScriptEditor } {
  const { editor } = useStore(editors);
  if (editor === null) throw new Error('expected an open draft');
  return { ...useStore(editor.store), editor };
}
