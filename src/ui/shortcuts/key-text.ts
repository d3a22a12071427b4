/** Formats a shortcut for display, such as `Ctrl K` or `⌘ K`. */
export function keyText(written: string, onMac: boolean): string {
  const names: Readonly<Record<string, string>> = {
    Mod: onMac ? '⌘' : 'Ctrl',
    Shift: onMac ? '⇧' : 'Shift',
    ' ': 'Space',
    Escape: 'Esc',
    ArrowLeft: '←',
    ArrowRight: '→',
  };
  return written
    .split('+')
    .map((part) => names[part] ?? part)
    .join(' ');
}

export function isMac(): boolean {
  return /mac|iphone|ipad/i.test(navigator.userAgent);
}
