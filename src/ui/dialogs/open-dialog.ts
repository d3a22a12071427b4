/** Over the page, where it keeps the focus. In the gallery, which shows many at once, it stays within its frame. */
export function openDialog(dialog: HTMLDialogElement | null): void {
  if (dialog === null || dialog.open) return;
  if (dialog.closest('[data-exhibit]') === null) dialog.showModal();
  else dialog.open = true;
}
