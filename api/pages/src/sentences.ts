// Gives `reasonText` its sentences. Each script that loads after the first screen imports this.
import { refusalText } from '../../js/src/app/refusals.js';
import { learnSentences } from './parts/refusals.js';

learnSentences(refusalText);
