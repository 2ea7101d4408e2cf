import type { JSX } from 'preact';
import { ConditionLine, ErrorMessage, Panel } from '../components/common.js';
import { Highlighted, type Language } from '../components/highlight.js';
import { StateTables } from '../components/state-tables.js';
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
            {definition !== undefined && <Source text={definition.span.text} language="tla" />}
            {typeScript !== undefined && <Source text={typeScript} language="typeScript" />}
          </div>
        );
      })}
    </Panel>
  );
}

function Conditions({ image: { kind, label, conditions } }: { image: StepImage }): JSX.Element {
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
    </>
  );
}

/** A column is narrow, so deeper indentation would leave no room for the text. */
const deepIndentation = /^( {9}) +/gm;

function Source({ text, language }: { text: string; language: Language }): JSX.Element {
  return (
    <figure>
      <figcaption>{language === 'tla' ? 'TLA+' : 'TypeScript'}</figcaption>
      <pre class="source">
        <Highlighted text={text.replaceAll(deepIndentation, '$1')} language={language} />
      </pre>
    </figure>
  );
}
