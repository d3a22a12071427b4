/**
 * Copies text to the clipboard. Returns false if the browser denies it, for example on an unfocused or insecure page.
 */
export async function copyText(text: string): Promise<boolean> {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return false;
  }
}
