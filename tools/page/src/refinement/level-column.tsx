import type { JSX } from 'preact';
import { ConditionLine, ErrorMessage, Panel } from '../components/common.js';
import { Highlighted } from '../components/highlight.js';
import { StateTables } from '../components/state-tables.js';
import type { Language } from '../syntax.js';
import { imageText } from './describe.js';
import type { Level, StepImage } from './types.js';

interface ColumnProps {
  readonly title: string;
  readonly level: Level;
  readonly image: StepImage | undefined;
  readonly before: StepImage | undefined;
  readonly transcriptionOf: (module: string, name: string) => string | undefined;
}

/** One abstract specification: its step, the conjuncts of that step, its state and the mapping that yields the state. */
export function LevelColumn({ title, level, image, before, transcriptionOf }: ColumnProps): JSX.Element {
  const claim =
    level.properties.length > 0 ? `PROPERTY ${level.properties.join(', ')}` : 'named only by a THEOREM';
  return (
    <Panel title={title} aside={claim}>
      <p class={`taken ${image?.kind ?? ''}`}>{image === undefined ? '…' : imageText(image)}</p>
      {image?.problem !== undefined && <ErrorMessage problem={image.problem} />}
      {image?.kind === 'unconstrained' && (
        <p class="muted small">The property allows this without a counterpart in {level.module}.</p>
      )}
      {image !== undefined && <Conditions image={image} />}
      {image?.state !== undefined && <StateTables state={image.state} before={before?.state} />}
      <h3>Mapping</h3>
      {level.mapping.map(({ variable, expression, definition }) => {
        const typeScript = definition && transcriptionOf(definition.module, definition.name);
        return (
          <div class="mapped" key={variable}>
            <code>
              {variable} {'<-'} {expression}
            </code>
            <code class="muted"> = {image?.state?.[variable] ?? '…'}</code>
            {definition !== undefined && (
              <Source text={' '.repeat(definition.span.column - 1) + definition.span.text} language="tla" />
            )}
            {typeScript !== undefined && <Source text={typeScript} language="typeScript" />}
          </div>
        );
      })}
    </Panel>
  );
}

const maxTies = 5;

function Conditions({ image: { kind, label, conditions, ties = [] } }: { image: StepImage }): JSX.Element {
  const isFalse = kind === 'violation';
  return (
    <>
      {isFalse && label !== undefined && (
        <p>
          The closest is <code>{label}</code>, but this is false:
        </p>
      )}
      <ul class="conjuncts">
        {conditions.map(({ text, witness, causes }, index) => (
          <li key={index}>
            {causes[0]?.text !== text && (
              <code>
                <span role="img" aria-label={isFalse ? 'false' : 'true'}>
                  {isFalse ? '✗ ' : '✓ '}
                </span>
                {text}
              </code>
            )}
            {witness !== '' && (
              <p class="witness">
                {isFalse ? 'closest' : 'witness'}: <code>{witness}</code>
              </p>
            )}
            {causes.map((cause, number) => (
              <ConditionLine key={number} condition={cause} />
            ))}
          </li>
        ))}
      </ul>
      {ties.length > 0 && (
        <p class="muted small">
          With as many false conjuncts: <code>{ties.slice(0, maxTies).join(', ')}</code>
          {ties.length > maxTies && ` and ${ties.length - maxTies} more`}
        </p>
      )}
    </>
  );
}

function Source({ text, language }: { text: string; language: Language }): JSX.Element {
  // Wrapping would move bullets out of their columns, so such a text scrolls.
  const hasColumns = language === 'tla' && text.includes('\n');
  return (
    <figure>
      <figcaption>{language === 'tla' ? 'TLA+' : 'TypeScript'}</figcaption>
      <pre class={hasColumns ? 'source' : 'source wrapped'} tabIndex={hasColumns ? 0 : undefined}>
        <Highlighted text={text} language={language} />
      </pre>
    </figure>
  );
}
