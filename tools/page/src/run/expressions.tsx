import type { JSX, TargetedSubmitEvent } from 'preact';
import { ErrorMessage, Panel } from '../components/common.js';
import type { Task } from '../worker/use-task.js';
import type { ExpressionValues } from './types.js';

interface ExpressionsProps {
  readonly expressions: readonly string[];
  readonly results: Task<readonly ExpressionValues[]>;
  /** The selected state. */
  readonly index: number;
  readonly onChange: (expressions: readonly string[]) => void;
}

/** The user's expressions, with their values in the selected state. The list of steps has those in the others. */
export function ExpressionsPanel({ expressions, results, index, onChange }: ExpressionsProps): JSX.Element {
  const add = (event: TargetedSubmitEvent<HTMLFormElement>): void => {
    event.preventDefault();
    const text = (event.currentTarget.elements[0] as HTMLInputElement).value.trim();
    if (text !== '' && !expressions.includes(text)) onChange([...expressions, text]);
    event.currentTarget.reset();
  };
  return (
    <Panel title="Expressions" aside="evaluated along the run">
      <form class="expression" onSubmit={add}>
        <input
          aria-label="TLA+ expression"
          placeholder="State or action expression"
          autocapitalize="off"
          spellcheck={false}
        />
        <button type="submit" class="btn">
          Evaluate
        </button>
      </form>
      {expressions.map((text, number) => {
        const result = results.result?.[number];
        const { value, problem = result?.problem ?? results.problem } = result?.values?.[index] ?? {};
        return (
          <div key={text}>
            <p class="expression">
              <code>
                {text}: <b>{value ?? (results.isRunning ? '…' : 'no value')}</b>
              </code>
              <button
                type="button"
                class="link small"
                aria-label={`Remove ${text}`}
                onClick={() => onChange(expressions.toSpliced(number, 1))}
              >
                Remove
              </button>
            </p>
            {problem !== undefined && <ErrorMessage problem={problem} />}
          </div>
        );
      })}
    </Panel>
  );
}
