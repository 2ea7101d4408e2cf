/** Lists within which the arrows up and down go from one button to the next. */
const lists = '.run, .choices, .story, .refusals, .board, .elsewhere, .reach';

/** Answers a key: arrows take a step in whatever view, or go through a list. Says whether it was one of these. */
export function pressed({ key, ctrlKey, metaKey, altKey, target }: KeyboardEvent): boolean {
  const at = target instanceof Element ? target : undefined;
  if (ctrlKey || metaKey || altKey || at?.closest('input, select, textarea, [contenteditable], dialog[open]'))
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
      const all = [
        ...(at?.closest(lists)?.querySelectorAll<HTMLElement>('button:enabled, summary, a') ?? []),
      ];
      const next = all[all.indexOf(at as HTMLElement) + (key === 'ArrowDown' ? 1 : -1)];
      next?.focus();
      return next !== undefined;
    }
    default:
      return false;
  }
}
