import type { JSX } from 'preact';
import type { Problem } from '../types.js';
import type { Navigation } from '../workspace/use-address.js';
import { ErrorMessage } from './common.js';

interface MessagesProps {
  readonly navigation: Navigation;
  readonly rejection: Problem | undefined;
  readonly dismiss: () => void;
}

/** Says that files were rejected, or that work was replaced. It floats, so that nothing moves under the pointer. */
export function Messages({ navigation, rejection, dismiss }: MessagesProps): JSX.Element | null {
  const { replaced } = navigation;
  if (rejection === undefined && replaced === undefined) return null;
  return (
    <aside class="message" aria-label="Message">
      {rejection === undefined ? (
        <p role="status">
          Replaced: {replaced?.title}. <a href={replaced?.address ?? ''}>Undo</a>
        </p>
      ) : (
        <ErrorMessage problem={rejection} />
      )}
      <button type="button" class="btn" onClick={rejection === undefined ? navigation.dismiss : dismiss}>
        Close
      </button>
    </aside>
  );
}

export function EarlierWork({
  navigation: { earlier },
}: Pick<MessagesProps, 'navigation'>): JSX.Element | null {
  if (earlier.length === 0) return null;
  return (
    <footer class="frame earlier-work">
      <details>
        <summary>Earlier work in this tab</summary>
        <ol>
          {earlier.map(({ address, title }) => (
            <li key={address}>
              <a href={address}>{title}</a>
            </li>
          ))}
        </ol>
      </details>
    </footer>
  );
}
