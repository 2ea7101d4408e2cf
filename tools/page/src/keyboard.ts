/** The lists in which the up and down arrows move the focus between buttons. */
const listSelector =
  '.run, .choices, .story, .disabled-steps, .ballot-diagram, .network, .message-list, .index, .valence-graph, .switches';

/** The lists whose buttons are replaced when one is used, each with the button that then gets the focus. */
const changingLists: { readonly [selector: string]: string } = {
  '.steps-to-take': 'button',
  '.paxos-cluster': '.token button:enabled',
  '.log-cluster': '.message-list button:enabled',
};

/** Keeps the focus in a list when the focused button disappears, so that the next key press continues the run. */
export function keepFocusInLists(): void {
  let list: HTMLElement | null = null;
  addEventListener('focusin', ({ target }) => {
    list = target instanceof Element ? target.closest(Object.keys(changingLists).join()) : null;
  });
  addEventListener('pointerdown', () => void (list = null));
  new MutationObserver(() => {
    const { activeElement, body } = document;
    if (list === null || (activeElement !== body && activeElement !== list)) return;
    const [, button = ''] = Object.entries(changingLists).find(([selector]) => list?.matches(selector)) ?? [];
    // The list holds the focus while it is empty.
    list.tabIndex = -1;
    (list.querySelector<HTMLElement>(button) ?? list).focus({ preventScroll: true });
  }).observe(document.body, { childList: true, subtree: true });
}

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
  const [back, forward] = (element?.closest('figure') ?? document).querySelectorAll<HTMLButtonElement>(
    'main .stepper button',
  );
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
