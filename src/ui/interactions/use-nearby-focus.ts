import { useEffect, useRef, type FocusEventHandler } from 'react';

/** Returns an `onFocus` handler. If a render removes the control that the keyboard has focused, its section's first button takes over. */
export function useNearbyFocus(): FocusEventHandler {
  const path = useRef<readonly Element[]>([]);
  useEffect(() => {
    if (path.current[0]?.isConnected !== false || document.activeElement !== document.body) return;
    path.current
      .find((one) => one.isConnected && one.matches('section'))
      ?.querySelector('button')
      ?.focus({ preventScroll: true });
  });
  return ({ currentTarget, target, nativeEvent }) => {
    // The focus in a menu belongs to the button that opened it.
    if (currentTarget.contains(target))
      path.current = target.matches(':focus-visible')
        ? nativeEvent.composedPath().filter((one) => one instanceof Element)
        : [];
  };
}
