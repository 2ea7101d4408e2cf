import { type Unchecked, uncheckedLines } from '@synod/checklist/internal';
import type { JSX } from 'preact';
import type { Verdict } from '../types.js';

interface VerdictProps {
  readonly verdict: Verdict;
  readonly summary: string;
  readonly excerpt?: string | undefined;
  readonly unchecked: readonly Unchecked[];
}

/** Shows a verdict together with what was not checked. This is the page's only green message. */
export function VerdictMessage({ verdict, summary, excerpt, unchecked }: VerdictProps): JSX.Element {
  return (
    <p class={verdict === 'violated' ? 'error' : `notice ${verdict}`} role="status">
      {summary}
      {excerpt !== undefined && <code class="excerpt">{excerpt}</code>}
      {uncheckedLines(unchecked).map((line) => (
        <small key={line}>{line}</small>
      ))}
    </p>
  );
}

/** Lists the warnings of a report. */
export function Warnings({ warnings }: { warnings: readonly string[] }): JSX.Element {
  return (
    <>
      {warnings.map((warning) => (
        <p class="muted warning" key={warning}>
          {warning}
        </p>
      ))}
    </>
  );
}
