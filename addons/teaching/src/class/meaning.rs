//! Classifies the column headings of a table of homework submissions by keywords in several languages. Headings are
//! free text, so the result is only a guess.
//!
//! Each keyword list is a space-separated string. A keyword that ends in `*` also matches within a longer word, which
//! handles compound words and languages written without spaces.

/// What a column contains, according to its heading.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Meaning {
    /// The name of the student, or a part of it.
    Name,
    /// The number or the login of the student.
    Id,
    /// The e-mail address of the student.
    Email,
    /// The group of the student.
    Group,
    /// What the student has handed in.
    Answer,
    /// The teacher's answer.
    AnswerKey,
    /// Data about another person, such as a partner or a tutor.
    OtherPerson,
    /// Something else: a remark, the question, the course.
    Unrelated,
    /// The keywords do not determine a meaning.
    Unknown,
}

impl Meaning {
    /// Returns whether the column is neither about the student nor the student's answer.
    pub(crate) fn is_irrelevant(self) -> bool {
        matches!(self, Meaning::AnswerKey | Meaning::OtherPerson | Meaning::Unrelated)
    }
}

const NAME: &str = "name names firstname lastname fullname surname forename vorname nachname familienname nom prénom \
    nombre apellido apellidos nome cognome sobrenome naam voornaam achternaam namn nimi imię nazwisko имя фамилия фио \
    姓名* 氏名* 名前* 이름*";
/// These name a student, unless the heading also asks for a number.
const PERSON: &str = "student participant user learner candidate étudiant étudiante estudiante alumno studente";
const ID: &str = "id identifier identifiant identification username userid studentid login netid uid matriculation \
    matric matrikel* matricule matrícula matricola roll kennung benutzername anmeldename studentnummer studentennummer \
    学号* 學號* 学籍番号* 학번*";
const NUMBER: &str = "number no nr num nummer numéro número numero code";
const EMAIL: &str = "email mail courriel correo";
const GROUP: &str = "group team gruppe groupe grupo";
const LINK: &str = "link links url lien enlace ссылка 链接*";
const ANSWER: &str = "answer submission response online antwort abgabe texteingabe réponse respuesta risposta resposta \
    antwoord ответ 答案* 回答* 解答*";
/// Without another word, this can be the student's or the teacher's.
const SOLUTION: &str = "solution lösung solución";

const OTHER_PERSON: &str = "partner* teammate* mate buddy colleague* classmate* collaborator* coauthor* peer friend \
    helper tutor* teacher* lecturer instructor grader marker supervisor reviewer kommiliton* betreuer* dozent* binôme \
    partenaire coéquipier compañer* pareja parceir* compagn* напарник* 队友* 搭档*";
const COMMENT: &str = "comment comments remark remarks note notes feedback anything kommentar* bemerkung* anmerkung* \
    rückmeldung* commentaire* remarque* comentario*";
const QUESTION: &str = "question task prompt instructions example previous frage aufgabe pregunta";
/// Things other than people that have a name or a number, as in "Course ID".
const NON_PERSON: &str = "course section class quiz assignment attempt response submission respondent file room seat \
    phone mobile session exam kurs*";
/// Words that turn "answer" or "solution" into the teacher's answer key.
const CORRECT: &str = "right correct model reference sample expected official key richtige korrekte bonne correcte \
    correcta corretta correta juiste правильный";
const ANSWER_KEY: &str = "musterlösung corrigé 正解* 正确答案* 参考答案*";

/// Words that begin a clause to ignore, such as "not" in "Your ID, not your partner's".
const SIDE_CLAUSE_STARTS: &str = "not if even nicht wenn falls";

/// Words that accompany a keyword without changing its meaning, as in "First name" or "E-mail address".
const QUALIFIERS: &str = "first last full given family middle your e address adresse number no nr sis s of the de \
    famille what is vollständiger nummer numéro número d";
/// The words that turn a heading into a request, as in "Please enter your name".
const REQUESTS: &str = "please enter type write here own my digits bitte dein deine ihr ihre votre ton tu su";
/// The words of other common headings.
const OTHER_COMMON: &str = "link url answer submission response solution online text timestamp comment";

/// A longer heading is a sentence, in which a word such as "question" says little about the column.
const MAX_SHORT_HEADING_WORDS: usize = 4;

/// The words of a heading, in lower case.
pub(super) struct HeadingWords(Vec<String>);

impl HeadingWords {
    /// Splits a heading into words, skipping any links in it.
    pub(super) fn of(heading: &str) -> HeadingWords {
        // `student_id` and `StudentID` have two words each.
        let spaced = heading.replace("ID", " id").to_lowercase();
        let prose = spaced.split(' ').filter(|part| !part.contains("://") && !part.contains("#v"));
        let words = prose.flat_map(|part| part.split(|character: char| !character.is_alphanumeric()));
        HeadingWords(words.filter(|word| !word.is_empty()).map(str::to_owned).collect())
    }

    fn has(&self, list: &str) -> bool {
        self.0.iter().any(|word| matches_keyword(list, word))
    }

    /// Returns whether, apart from `ignored` words, the heading has at least one word and all of them are `keywords`.
    fn consists_of(&self, keywords: &[&str], ignored: &[&str]) -> bool {
        let mut rest = self.0.iter().filter(|word| !ignored.iter().any(|list| matches_keyword(list, word))).peekable();
        rest.peek().is_some() && rest.all(|word| keywords.iter().any(|list| matches_keyword(list, word)))
    }

    /// Returns whether the heading is a common one for a student's name, ID, e-mail address or group.
    pub(crate) fn is_identity(&self) -> bool {
        self.consists_of(&[NAME, PERSON, ID, EMAIL, GROUP], &[QUALIFIERS])
    }

    /// Returns whether the heading asks for a name, a number or an address, and has no word that could make it another
    /// person's.
    pub(crate) fn asks_only_for_identity(&self) -> bool {
        self.main_clause().consists_of(&[NAME, PERSON, ID, EMAIL, GROUP], &[QUALIFIERS, REQUESTS, NUMBER])
    }

    /// Returns the words before the first side clause.
    fn main_clause(&self) -> HeadingWords {
        let clause_end = (1..self.0.len()).find(|index| matches_keyword(SIDE_CLAUSE_STARTS, &self.0[*index]));
        HeadingWords(self.0[..clause_end.unwrap_or(self.0.len())].to_vec())
    }

    /// Returns whether this is a heading that many tables have.
    pub(crate) fn is_common(&self) -> bool {
        self.consists_of(&[NAME, PERSON, ID, EMAIL, GROUP, OTHER_COMMON], &[QUALIFIERS, REQUESTS])
    }

    /// Returns whether the heading is one under which a form numbers its responses, such as "ID" or "#".
    pub(crate) fn may_be_counter(&self) -> bool {
        self.0.iter().all(|word| word == "id" || matches_keyword(NUMBER, word))
    }

    /// Returns whether the heading is that of comments, which may repeat the question, as in "Feedback - Paste your
    /// link".
    pub(crate) fn mentions_comments(&self) -> bool {
        self.main_clause().has(COMMENT)
    }

    /// Classifies the heading. The first matching rule wins, so that "Partner's ID" is not taken for the student's ID.
    pub(crate) fn meaning(&self) -> Meaning {
        let words = self.main_clause();

        if words.describes_answer_key() {
            Meaning::AnswerKey
        } else if words.has(OTHER_PERSON) {
            Meaning::OtherPerson
        } else if words.is_short() && words.mentions_remark() && !words.has("your") {
            // For example, "Link to the task".
            Meaning::Unrelated
        } else if words.describes_answer() {
            Meaning::Answer
        } else if words.describes_other_topic() {
            Meaning::Unrelated
        } else if words.has(EMAIL) {
            Meaning::Email
        } else if words.has(GROUP) {
            Meaning::Group
        } else if words.mentions_id() && (words.has("user") || !words.has(NAME)) {
            // "User name" is an ID, but "Name and ID" is a name.
            Meaning::Id
        } else if words.has(NAME) || (words.has(PERSON) && words.asks_only_for_identity()) {
            Meaning::Name
        } else {
            Meaning::Unknown
        }
    }

    fn is_short(&self) -> bool {
        self.0.len() <= MAX_SHORT_HEADING_WORDS
    }

    fn mentions_remark(&self) -> bool {
        self.has(COMMENT) || self.has(QUESTION)
    }

    fn mentions_id(&self) -> bool {
        let is_student_number = self.has(PERSON) && self.has(NUMBER);
        let is_user_name = self.has("user") && self.has("name");
        self.has(ID) || is_student_number || is_user_name
    }

    /// Matches headings such as "Model solution".
    fn describes_answer_key(&self) -> bool {
        let is_model_answer = self.is_short() && self.has(CORRECT) && (self.has(ANSWER) || self.has(SOLUTION));
        self.has(ANSWER_KEY) || is_model_answer
    }

    /// Matches headings such as "Link" or "Your solution", but not "Response ID".
    fn describes_answer(&self) -> bool {
        if self.is_short() && (self.mentions_id() || self.has(NUMBER)) {
            return false;
        }
        let is_students_solution = self.has(SOLUTION) && self.has("your my");
        self.has(LINK) || self.has(ANSWER) || is_students_solution
    }

    /// Matches headings such as "Course ID" or "Is there anything else to add?".
    fn describes_other_topic(&self) -> bool {
        if self.is_short() && self.has(NON_PERSON) {
            return true;
        }
        let mentions_identity = self.mentions_id() || self.has(NAME) || self.has(EMAIL);
        self.mentions_remark() && !mentions_identity
    }
}

fn matches_keyword(list: &str, word: &str) -> bool {
    list.split(' ').any(|known| known.strip_suffix('*').map_or(word == known, |stem| word.contains(stem)))
}
