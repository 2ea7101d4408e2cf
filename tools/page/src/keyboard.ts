/** The lists in which the up and down arrows move the focus between buttons. */
const listSelector =
  '.run, .choices, .story, .disabled-steps, .ballot-diagram, .network, .message-list, .index, .valence-graph, .step-choices, .switches';

/**
 * Handles a key press: the left and right arrows step through the current view, and the up and down arrows move the
 * focus within a list. Returns whether the key was handled.
 */
export function handleKey({ key, ctrlKey, metaKey, altKey, target }: KeyboardEvent): boolean {
  const element = target instanceof Element ? target : undefined;
  if (
    ctrlKey ||
    metaKey ||
    altKey ||
    element?.closest('input, select, textarea, [contenteditable], dialog[open]')
  )
    return false;
  const [back, forward] = document.querySelectorAll<HTMLButtonElement>('main .stepper button');
  switch (key) {
    case 'ArrowLeft':
      back?.click();
      return back !== undefined;
    case 'ArrowRight':
      forward?.click();
      return forward !== undefined;
    case '?':
      document.querySelector('dialog')?.showModal();
      return true;
    case 'ArrowUp':
    case 'ArrowDown': {
      const focusable = [
        ...(element?.closest(listSelector)?.querySelectorAll<HTMLElement>('button:enabled, summary, a') ??
          []),
      ];
      const next = focusable[focusable.indexOf(element as HTMLElement) + (key === 'ArrowDown' ? 1 : -1)];
      next?.focus();
      return next !== undefined;
    }
    default:
      return false;
  }
}
