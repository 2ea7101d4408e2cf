// A stale primary may log no further event, but its other lines show that it was still running.
import { longNumberText } from '../read/exact-numbers.js';
import type { Rule } from './rule.js';
import type { Template, TemplateContext } from './template.js';
import { UnreadableRecord } from './unreadable.js';

/** Collects the timestamps of a log's lines that are not events. */
export class TimeTally {
  /** See `TraceHeader.loggedTimes`. */
  readonly range: { start: number; end: number } = { start: Infinity, end: -Infinity };
  readonly #times: ReadonlySet<Template>;

  constructor(rules: readonly Rule[]) {
    this.#times = new Set(
      rules.flatMap(({ fields }) => ['start', 'end'].flatMap((name) => fields.get(name) ?? [])),
    );
  }

  addOtherLine(context: TemplateContext): void {
    for (const template of this.#times) {
      try {
        const json = template(context);
        const time = typeof json === 'number' ? json : Number(longNumberText(json));
        if (time < this.range.start) this.range.start = time;
        if (time > this.range.end) this.range.end = time;
      } catch (error) {
        if (!(error instanceof UnreadableRecord)) throw error;
      }
    }
  }
}
