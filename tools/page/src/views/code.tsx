import type { JSX } from 'preact';
import { ViewHeader } from '../components/common.js';
import { Highlighted } from '../components/highlight.js';
import type { Language } from '../syntax.js';

interface CodeLine {
  readonly line?: number;
  readonly text: string;
}

/** An action in English, TLA+ and TypeScript. `action-texts.mjs` produces this data at build time. */
export interface ActionTexts {
  readonly module: string;
  readonly name: string;
  readonly summary: string;
  /** The file that contains the action's line-by-line TypeScript transcription. */
  readonly typeScript: string;
  readonly rows: readonly {
    readonly description: string;
    readonly tla: readonly CodeLine[];
    readonly typeScript: readonly CodeLine[];
    /** The lines of production code that enforce this conjunct. */
    readonly production: readonly CodeLine[];
  }[];
  /** The production functions that implement the action. */
  readonly production: readonly { readonly file: string; readonly lines: readonly CodeLine[] }[];
}

interface CodeProps {
  readonly actions: readonly ActionTexts[];
  /** The action's name, and the line of the specification to highlight. */
  readonly route: readonly string[];
  readonly navigate: (route: readonly string[]) => void;
}

/**
 * Shows an action in English, TLA+ and TypeScript, one conjunct per row, followed by the production code that
 * implements it.
 */
export function CodeView({ actions, route, navigate }: CodeProps): JSX.Element | null {
  const [name = 'Phase2b', line = ''] = route;
  const action = actions.find((candidate) => candidate.name === name) ?? actions[0];
  if (action === undefined) return null;
  return (
    <>
      <ViewHeader
        headline={`${action.summary}.`}
        description="Each line of the specification is shown next to the code that implements it."
      >
        <div class="tabs">
          {actions.map((option) => (
            <button
              type="button"
              key={option.name}
              aria-pressed={option === action}
              onClick={() => navigate([option.name])}
            >
              <code>{option.name}</code>
            </button>
          ))}
        </div>
      </ViewHeader>
      <table class="code-table">
        <thead>
          <tr>
            <th scope="col">Description</th>
            <th scope="col">
              TLA+ <small>{action.module}.tla</small>
            </th>
            <th scope="col">
              TypeScript transcription <small>{action.typeScript}</small>
            </th>
            <th scope="col">
              Production code <small>{action.production[0]?.file}</small>
            </th>
          </tr>
        </thead>
        <tbody>
          {action.rows.map(({ description, tla, typeScript, production }, index) => (
            <tr key={index} class={tla.some((tlaLine) => String(tlaLine.line) === line) ? 'highlighted' : ''}>
              <td>{description}</td>
              <td data-title="TLA+">
                <CodeLines lines={tla} language="tla" />
              </td>
              <td data-title="TypeScript">
                <CodeLines lines={typeScript} />
              </td>
              <td data-title="Production code">
                <CodeLines lines={production} />
              </td>
            </tr>
          ))}
        </tbody>
      </table>
      {action.production.map(({ file, lines }) => (
        <section class="panel production-code" key={`${file} ${lines[0]?.line}`}>
          <h2>
            Full production code <small>{file}</small>
          </h2>
          <CodeLines lines={lines} />
        </section>
      ))}
    </>
  );
}

const indentOf = (text: string): number => text.search(/\S|$/u);

function CodeLines({
  lines,
  language = 'typeScript',
}: {
  lines: readonly CodeLine[];
  language?: Language;
}): JSX.Element {
  // TLA+ keeps its columns, which relate the bullets of different rows. TypeScript wraps less without them.
  const common = language === 'tla' ? 0 : Math.min(...lines.map(({ text }) => indentOf(text)));
  return (
    <div class="source">
      {lines.map(({ line, text }, index) => (
        <div key={index}>
          <i>{line}</i>
          <span style={{ marginLeft: `${indentOf(text) - common}ch` }}>
            <Highlighted text={text.trimStart()} language={language} />
          </span>
        </div>
      ))}
    </div>
  );
}
