/** The one list of the map that is unfolded: a chapter, a practice, a teacher's course or a group of tools. */
export interface Fold {
  readonly openId: string | null;
  readonly setOpenId: (id: string | null) => void;
}

/** Returns the props of a button that folds and unfolds a list. */
export function foldButton(
  { openId, setOpenId }: Fold,
  id: string,
): { readonly 'aria-expanded': boolean; readonly onClick: () => void } {
  return { 'aria-expanded': id === openId, onClick: () => setOpenId(id === openId ? null : id) };
}
