import type { JSX } from 'preact';
import { type Language, splitSyntax } from '../syntax.js';

/** Shows a line of source code with syntax highlighting. */
export function Highlighted({ text, language }: { text: string; language: Language }): JSX.Element {
  const parts = splitSyntax(text, language).map((part, index) =>
    part.kind === undefined ? (
      part.text
    ) : (
      <span key={index} class={part.kind}>
        {part.text}
      </span>
    ),
  );
  return <>{parts}</>;
}
