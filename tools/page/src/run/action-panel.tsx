import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { BundledContent } from '../bundled-files.js';
import { Highlighted } from '../components/highlight.js';
import type { Language } from '../syntax.js';
import { GuardSwitch, type Switches } from './guards.js';
import type { ActionTexts, CodeLine, DefinitionText, LinePart } from './types.js';

interface ActionProps {
  readonly bundled: BundledContent;
  readonly definition: DefinitionText;
  readonly parts: readonly LinePart[];
  readonly switches: Switches;
  /** The ids of the guards that the step bypassed. */
  readonly bypassed?: readonly string[];
  /** A line to highlight. If there is one, the production code is shown too. */
  readonly line?: number | undefined;
}

/** The bundled text of an action, as the worker would describe it. */
export function bundledDefinition({ module, name, text, rows }: ActionTexts): DefinitionText {
  const first = rows[0]?.tla.line ?? 1;
  const lines = text.split('\n').map((line, index) => ({ line: first + index, text: line }));
  return { module, name, file: `${module}.tla`, lines };
}

/** Shows a definition line by line, with the values of its conjuncts and, if it is transcribed, its TypeScript. */
export function ActionPanel(props: ActionProps): JSX.Element {
  const { bundled, definition, line: highlighted } = props;
  const { file, name, lines } = definition;
  const [showsProduction, setShowsProduction] = useState(highlighted !== undefined);
  const texts = bundled.actionTexts(definition);
  // An edit above the definition moves its lines.
  const offset = (lines[0]?.line ?? 0) - (texts?.rows[0]?.tla.line ?? 0);
  const rowAt = (line: number): ActionTexts['rows'][number] | undefined =>
    texts?.rows.find(({ tla }) => tla.line + offset === line);
  return (
    <section class={texts ? 'action transcribed' : 'action'} aria-label={`The definition of ${name}`}>
      <div class="action-row heading">
        <h3>
          TLA+ <small>{file}</small>
        </h3>
        {texts !== undefined && (
          <h3>
            TypeScript <small title={texts.typeScript}>{texts.typeScript.split('/').at(-1)}</small>
            {texts.production.length > 0 && (
              <button
                type="button"
                class="link"
                aria-expanded={showsProduction}
                onClick={() => setShowsProduction(!showsProduction)}
              >
                Production code
              </button>
            )}
          </h3>
        )}
      </div>
      {lines.map((tla) => (
        <ActionRow key={tla.line} {...props} {...{ tla, showsProduction }} row={rowAt(tla.line)} />
      ))}
      {showsProduction &&
        texts?.production.map(({ file: path, lines: code }) => (
          <div class="production-code" key={`${path} ${code[0]?.line}`}>
            <h3>
              Production code <small>{path}</small>
            </h3>
            <CodeLines lines={code} />
          </div>
        ))}
    </section>
  );
}

interface RowProps extends ActionProps {
  readonly tla: CodeLine;
  readonly row: ActionTexts['rows'][number] | undefined;
  readonly showsProduction: boolean;
}

function ActionRow(props: RowProps): JSX.Element {
  const { definition, tla, row, switches, bypassed = [], showsProduction } = props;
  const isHere = ({ file, line }: Pick<LinePart, 'file' | 'line'>): boolean =>
    file === definition.file && line === tla.line;
  const parts = props.parts.filter(isHere);
  const guards = switches.guards.filter(({ span }) => isHere(span));
  const isMarked = tla.line === props.line || guards.some(({ id }) => bypassed.includes(id));
  const needsTexts = parts.filter(({ text }) => text !== undefined).length > 1 || guards.length > 1;
  return (
    <div class={isMarked ? 'action-row highlighted' : 'action-row'}>
      <div>
        <CodeLines lines={[tla]} language="tla" />
        <div class="values" style={{ '--indent': `${indentOf(tla.text)}ch` }}>
          {parts.map((part, index) => (
            <PartValue key={index} part={part} showsText={needsTexts} />
          ))}
          {row?.description && <span class="muted">{row.description}</span>}
          {guards.map((guard) => (
            <GuardSwitch key={guard.id} {...{ guard, switches }} isCompact={!needsTexts} />
          ))}
        </div>
      </div>
      {row !== undefined && (
        <div class="code">
          <CodeLines lines={row.typeScript} />
          {showsProduction && row.production.length > 0 && (
            <CodeLines lines={row.production} title="production" />
          )}
        </div>
      )}
    </div>
  );
}

/** A longer value is folded, so that the lines of the action stay together. */
const maxOpenLength = 130;

function PartValue({
  part: { text, holds, values },
  showsText,
}: {
  part: LinePart;
  showsText: boolean;
}): JSX.Element {
  const [mark, label] = holds === undefined ? ['?', 'undefined'] : holds ? ['✓', 'true'] : ['✗', 'false'];
  const head = text !== undefined && (
    <>
      <span role="img" aria-label={label}>
        {mark}
      </span>{' '}
      {showsText && <span class="muted">{text} </span>}
    </>
  );
  return values.length <= maxOpenLength ? (
    <code>
      {head}
      {values}
    </code>
  ) : (
    <details>
      <summary>
        <code>
          {head}
          {/^\w+ = /.exec(values)?.[0]}…
        </code>
      </summary>
      <code>{values}</code>
    </details>
  );
}

const indentOf = (text: string): number => text.search(/\S|$/u);

export function CodeLines(props: {
  lines: readonly CodeLine[];
  language?: Language;
  title?: string;
}): JSX.Element {
  const { lines, language = 'typeScript', title } = props;
  // TLA+ keeps its columns, which relate the bullets of different rows. TypeScript wraps less without them.
  const common = language === 'tla' ? 0 : Math.min(...lines.map(({ text }) => indentOf(text)));
  return (
    <div class="source">
      {title !== undefined && <small>{title}</small>}
      {lines.map(({ line, text }, index) => (
        <div key={index}>
          {line > 0 && <i>{line}</i>}
          <span style={{ '--indent': `${indentOf(text) - common}ch` }}>
            <Highlighted text={text.trimStart()} language={language} />
          </span>
        </div>
      ))}
    </div>
  );
}
