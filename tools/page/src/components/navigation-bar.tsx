import type { JSX } from 'preact';
import { markPath } from '../mark.js';
import type { Navigation } from '../workspace/use-address.js';
import { OpenFiles } from './files.js';

interface BarProps {
  /** The title of each view. */
  readonly views: { readonly [name: string]: string };
  readonly navigation: Navigation;
  readonly open: (files: readonly File[]) => void;
}

export function NavigationBar({ views, navigation: { view, linkTo }, open }: BarProps): JSX.Element {
  return (
    <nav class="frame bar" aria-label="Views">
      <a class="name" href="#">
        <svg viewBox="0 0 16 16" aria-hidden="true">
          <path d={markPath} />
        </svg>
        Synod
      </a>
      <div class="views">
        {Object.entries(views).map(([name, title]) => (
          <a key={name} href={linkTo(name)} aria-current={name === view ? 'page' : undefined}>
            {title}
          </a>
        ))}
      </div>
      <OpenFiles label="Open files" open={open} />
      <button type="button" class="theme" onClick={toggleTheme}>
        Theme
      </button>
      <button type="button" class="keys" onClick={() => document.querySelector('dialog')?.showModal()}>
        Shortcuts
      </button>
    </nav>
  );
}

export function ShortcutsDialog(): JSX.Element {
  return (
    <dialog aria-labelledby="keys">
      <h2 id="keys">Keyboard shortcuts</h2>
      <dl>
        <dt>← →</dt>
        <dd>go one step back or forward</dd>
        <dt>↑ ↓</dt>
        <dd>move within a list</dd>
        <dt>Enter</dt>
        <dd>take the step, deliver the message, or expand the collapsed steps</dd>
        <dt>Delete</dt>
        <dd>drop the message</dd>
        <dt>Tab</dt>
        <dd>move to the next control</dd>
      </dl>
      <form method="dialog">
        <button type="submit" class="btn">
          Close
        </button>
      </form>
    </dialog>
  );
}

const themeKey = 'synod-theme';

function toggleTheme(): void {
  const { dataset } = document.documentElement;
  const isDark =
    (dataset['theme'] ?? (matchMedia('(prefers-color-scheme: dark)').matches ? 'dark' : '')) === 'dark';
  dataset['theme'] = isDark ? 'light' : 'dark';
  withStorage((storage) => storage.setItem(themeKey, dataset['theme'] ?? ''));
}

export function restoreTheme(): void {
  withStorage((storage) => {
    const theme = storage.getItem(themeKey);
    if (theme !== null) document.documentElement.dataset['theme'] = theme;
  });
}

function withStorage(use: (storage: Storage) => void): void {
  try {
    use(localStorage);
  } catch {
    // A browser that refuses storage keeps the theme until the page is closed.
  }
}
