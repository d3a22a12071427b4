/** Copies text to the clipboard. Returns false if the browser denies it. */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copyByCommand(text);
  }
}

/** The older API needs only a click, so it also works on an insecure page and in a frame without `clipboard-write`. */
function copyByCommand(text: string): boolean {
  let isCopied = false;
  const fill = (event: ClipboardEvent): void => {
    event.preventDefault();
    event.clipboardData?.setData('text/plain', text);
    isCopied = true;
  };
  document.addEventListener('copy', fill);
  if ('execCommand' in document) document.execCommand('copy');
  document.removeEventListener('copy', fill);
  return isCopied;
}
