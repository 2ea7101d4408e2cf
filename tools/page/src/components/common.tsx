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
    <section class="part">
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
  about?: ComponentChildren;
  children?: ComponentChildren;
}): JSX.Element {
  return (
    <header class="head">
      <div>
        <h1 class={props.isViolation === true ? 'wrong' : ''}>{props.headline}</h1>
        {props.about !== undefined && <p>{props.about}</p>}
      </div>
      <div class="tools">{props.children}</div>
    </header>
  );
}

interface StepperProps {
  readonly at: number;
  readonly of: number;
  /** Describes the current position. Defaults to "`at` of `of`". */
  readonly position?: string;
  readonly go: (at: number) => void;
}

/** Buttons that step through a run. The arrow keys click them. */
export function Stepper(props: StepperProps): JSX.Element {
  const { at, of, position = `${at} of ${of}`, go } = props;
  return (
    <span class="stepper">
      <button type="button" aria-label="Previous step" disabled={at <= 0} onClick={() => go(at - 1)}>
        ←
      </button>
      {position}
      <button type="button" aria-label="Next step" disabled={at >= of} onClick={() => go(at + 1)}>
        →
      </button>
    </span>
  );
}

/** A longer value does not fit below its expression. */
const maxValueLength = 40;

const isShown = ({ text, value }: Side): boolean =>
  value !== '' && value !== text && value.length <= maxValueLength;

/** Shows a false conjunct, with the value of each operand below it. */
export function ConditionLine({ condition }: { condition: Conjunct }): JSX.Element {
  const { file, line, text, bindings = {}, note, sides = [] } = condition;
  const [left, right] = sides;
  const isSplit =
    left !== undefined && right !== undefined && text.startsWith(left.text) && text.endsWith(right.text);
  const between = isSplit ? text.slice(left.text.length, text.length - right.text.length) : '';
  const pieces = isSplit ? [left, { text: between, value: '' }, right] : [{ text, value: '' }];
  const bound = Object.entries(bindings).map(([name, value]) => `${name} = ${value}`);
  return (
    <div class="condition">
      <p>
        {pieces.map((piece, index) => (
          <span key={index}>
            {piece.text}
            {isShown(piece) && <b>{piece.value}</b>}
          </span>
        ))}
      </p>
      <p class="place">
        {file}:{line}
      </p>
      {!pieces.some(isShown) && (note !== undefined || bound.length > 0) && (
        <p class="why">{note ?? bound.join(', ')}</p>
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
    <p class="working" role="status">
      <progress /> {children}
    </p>
  );
}

/** Shows an error with its source location. */
export function ErrorMessage({ problem }: { problem: Problem }): JSX.Element {
  const { file, line, column, message } = problem;
  const location = [file, line, column].filter((part) => part !== undefined).join(':');
  return (
    <p class="fault" role="alert">
      {location !== '' && <code>{location}</code>} {message}
    </p>
  );
}
