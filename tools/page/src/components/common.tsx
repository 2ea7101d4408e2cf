import type { Side } from '@synod/compiler';
import type { Conjunct } from '@synod/conformance/internal';
import type { ComponentChildren, JSX } from 'preact';
import { useErrorBoundary } from 'preact/hooks';
import type { Problem } from '../types.js';

/** A titled section of a view. */
export function Panel(props: {
  title: string;
  aside?: ComponentChildren;
  children: ComponentChildren;
}): JSX.Element {
  return (
    <section class="panel">
      <h2>
        {props.title} <small>{props.aside}</small>
      </h2>
      {props.children}
    </section>
  );
}

/** The header of a view: its headline, a description and its controls. */
export function ViewHeader(props: {
  headline: string;
  isViolation?: boolean;
  description?: ComponentChildren;
  children?: ComponentChildren;
}): JSX.Element {
  return (
    <header class="view-header">
      <div>
        <h1 class={props.isViolation === true ? 'violation' : ''}>{props.headline}</h1>
        {props.description !== undefined && <p>{props.description}</p>}
      </div>
      <div class="toolbar">{props.children}</div>
    </header>
  );
}

export interface StepperProps {
  readonly position: number;
  readonly lastPosition: number;
  /** Describes the current position. Defaults to "`position` of `lastPosition`". */
  readonly label?: string;
  readonly goTo: (position: number) => void;
}

/** Buttons that step through a run. The arrow keys also activate them. */
export function Stepper(props: StepperProps): JSX.Element {
  const { position, lastPosition, label = `${position} of ${lastPosition}`, goTo } = props;
  return (
    <span class="stepper">
      <button
        type="button"
        aria-label="Previous step"
        disabled={position <= 0}
        onClick={() => goTo(position - 1)}
      >
        ←
      </button>
      {label}
      <button
        type="button"
        aria-label="Next step"
        disabled={position >= lastPosition}
        onClick={() => goTo(position + 1)}
      >
        →
      </button>
    </span>
  );
}

/** The maximum length of a value that fits below its expression. */
const maxValueLength = 40;

const isShown = ({ text, value }: Side): boolean =>
  value !== '' && value !== text && value.length <= maxValueLength;

/** Shows a false conjunct, with the value of each operand below it. */
export function ConditionLine(props: { condition: Conjunct; showsBindings?: boolean }): JSX.Element {
  const { condition, showsBindings = false } = props;
  const { file, line, text, bindings = {}, note, sides = [] } = condition;
  const [left, right] = sides;
  const isSplit =
    left !== undefined && right !== undefined && text.startsWith(left.text) && text.endsWith(right.text);
  const operator = isSplit ? text.slice(left.text.length, text.length - right.text.length) : '';
  const parts = isSplit ? [left, { text: operator, value: '' }, right] : [{ text, value: '' }];
  const bindingTexts = Object.entries(bindings).map(([name, value]) => `${name} = ${value}`);
  const hasValues = parts.some(isShown);
  return (
    <div class="condition">
      <p>
        {parts.map((part, index) => (
          <span key={index}>
            {part.text}
            {isShown(part) && <b>{part.value}</b>}
          </span>
        ))}
      </p>
      <p class="location">
        {file}:{line}
      </p>
      {!hasValues && note !== undefined && <p class="note">{note}</p>}
      {(showsBindings || (!hasValues && note === undefined)) && bindingTexts.length > 0 && (
        <p class="note">{bindingTexts.join(', ')}</p>
      )}
    </div>
  );
}

/** Shows a message in place of children that fail to render, so that the page never goes blank. */
export function ErrorBoundary({ children }: { children: ComponentChildren }): JSX.Element {
  const [error] = useErrorBoundary() as [unknown, unknown];
  if (error === undefined) return <>{children}</>;
  const reason = error instanceof Error ? error.message : 'unknown error';
  return <ErrorMessage problem={{ message: `This view cannot be shown: ${reason}` }} />;
}

/** Shows that the worker is busy. */
export function Progress({ children }: { children: ComponentChildren }): JSX.Element {
  return (
    <p class="busy" role="status">
      <progress /> {children}
    </p>
  );
}

/** Shows an error with its source location. */
export function ErrorMessage({ problem }: { problem: Problem }): JSX.Element {
  const { file, line, column, message, excerpt } = problem;
  const location = [file, line, column].filter((part) => part !== undefined).join(':');
  return (
    <p class={problem.isNote ? 'notice' : 'error'} role={problem.isNote ? 'status' : 'alert'}>
      {location !== '' && <code>{location}</code>} {message}
      {excerpt !== undefined && <code class="excerpt">{excerpt}</code>}
    </p>
  );
}
