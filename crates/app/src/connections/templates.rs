//! The templates that a county registers with Aliyun or Tencent Cloud. Both refuse a link in a variable, and Tencent
//! allows six characters in one. Carriers approve each wording, so a released template never changes.

use crate::Locale;
use store::messages::TextMessage;

pub struct CarrierTemplate {
    pub name: &'static str,
    /// The beginnings of the kinds of message that it carries.
    kinds: &'static str,
    /// In Aliyun's notation.
    pub text: &'static str,
}

const fn template(name: &'static str, kinds: &'static str, text: &'static str) -> CarrierTemplate {
    CarrierTemplate { name, kinds, text }
}

/// The one template that a county cannot do without.
pub const CODE_TEMPLATE: CarrierTemplate = template("code", "code", "验证码${code}，10分钟内有效。别告诉别人。");

/// The first that fits a kind is used. The last fits all.
pub const CARRIER_TEMPLATES: [CarrierTemplate; 18] = [
    CODE_TEMPLATE,
    template("approve_card", "approve_card", "验证码${code}：村里想给您开一张登录卡。是您要的，才把它告诉村里。"),
    template(
        "approve_phone",
        "approve_phone",
        "验证码${code}：村里想把您的登录手机换成另一个号。是您要的，才把它告诉村里。",
    ),
    template(
        "approve_erasure",
        "approve_erasure",
        "验证码${code}：村里想删除您的全部个人信息，删了找不回来。是您要的，才把它告诉村里。",
    ),
    template(
        "approve_survey",
        "approve_survey",
        "验证码${code}：村里想替您答一份问卷，答了您就不能再答。是您要的，才把它告诉村里。",
    ),
    template("dangers", "danger.many", "又有${n}处危险等着办，请马上登录五共平台查看。"),
    template("danger", "danger", "${place}有人报危险：${kind}，答复期限是${clock}。请马上登录五共平台查看。"),
    template("answer", "answer", "您反映的事答复了。请凭查询条在五共平台查看，或者到受理的地方问。"),
    template(
        "notification",
        "notification",
        "${name}：有一件用您的名义办的事，请今天就登录五共平台查看。不是您的意思，请告诉村务监督委员会或者乡镇。",
    ),
    template("follow_up", "follow_up", "您${day}反映的事，现在好了吗？请凭查询条在五共平台告诉我们。只问这一次。"),
    template("meeting_off", "talk.off", "${place}原定${day}的会不按时开了，请不要空跑。"),
    template("meeting", "talk", "${place}定在${day}开会，时间${clock}，地点${venue}。不想收，请告诉网格员。"),
    template("relieved", "reminder.relieved", "${day}的${task}有人接了，您不用去了。"),
    template("reminder", "reminder", "提醒：${day}轮到您${task}。来不了可以在网上退出。"),
    template("fault", "digest.fault", "五共平台出现运行故障，请尽快登录查看运行检查。"),
    template("work", "digest", "您的待办里有事等着办，方便时请登录五共平台查看。"),
    template("news", "week matter", "您订的村里消息有新进展，请到五共平台查看。不想收，请告诉网格员。"),
    template("result", "", "您在五共平台登记的事有回音了。请登录查看，或者到村委会问。"),
];

/// Takes `4月12日` or `19:30` out of `2026年4月12日周日19:30`, so that neither is cut.
fn extract_value<'m>(message: &'m TextMessage, variable: &str) -> Option<&'m str> {
    let get = |names: [&str; 2]| names.iter().find_map(|name| message.parameters.get(*name));
    match variable {
        "code" if message.approval.is_some() => message.approval.as_ref().map(|(_, code)| code.as_str()),
        "day" => get(["day", "when"])?.rsplit('年').next()?.split_inclusive('日').next(),
        "clock" => {
            get(["time", "when"])?.split(|c: char| !c.is_ascii_digit() && c != ':').find(|part| part.contains(':'))
        }
        _ => message.parameters.get(variable).map(String::as_str),
    }
}

/// How Aliyun classes a variable, and a value that fits.
fn describe_variable(variable: &str) -> (&'static str, &'static str) {
    match variable {
        "code" => ("template-variable-digits", "000000"),
        "n" => ("template-variable-amount", "0"),
        "day" => ("template-variable-time", "1月1日"),
        "clock" => ("template-variable-time", "19:30"),
        "place" | "venue" => ("template-variable-address", "测试村"),
        "name" => ("template-variable-person", "张三"),
        _ => ("template-variable-other", "测试"),
    }
}

impl CarrierTemplate {
    pub fn find_by_name(name: &str) -> Option<&'static Self> {
        CARRIER_TEMPLATES.iter().find(|one| one.name == name)
    }

    /// The more general template that goes out if a county has not registered this one.
    pub fn find_stand_in(&self) -> Option<&'static Self> {
        Self::find_by_name(match self.name {
            "answer" | "follow_up" | "relieved" => "result",
            "meeting" | "meeting_off" => "news",
            "fault" => "work",
            _ => return None,
        })
    }

    /// The answers to a carrier's form: the template's type, and each variable's type with an example.
    pub fn describe_registration(&self, w: &Locale) -> String {
        let is_code = self.list_variables().any(|variable| variable == "code");
        let mut sentences = vec![w.t(if is_code { "template-type-code" } else { "template-type-notice" })];

        for variable in self.list_variables() {
            let (kind, example) = describe_variable(variable);
            sentences.push(w.t3("template-variable", "name", variable, "kind", w.t(kind), "example", example));
        }
        sentences.extend(self.find_stand_in().map(|_| w.t("template-optional")));

        sentences.join(" ")
    }

    /// Its values are the examples, so a code in it opens nothing.
    pub fn build_test_message(&self, phone: &str) -> TextMessage {
        let fill = |variable: &str| {
            (if variable == "clock" { "time" } else { variable }.to_owned(), describe_variable(variable).1.to_owned())
        };

        TextMessage {
            to: phone.to_owned(),
            kind: self.kinds.split(' ').next().unwrap_or_default().to_owned(),
            parameters: self.list_variables().map(fill).collect(),
            ..TextMessage::default()
        }
    }

    pub fn find_for_kind(kind: &str) -> Option<&'static Self> {
        CARRIER_TEMPLATES.iter().find(|one| one.kinds.split(' ').any(|own| kind.starts_with(own)))
    }

    pub fn find_for_message(message: &TextMessage) -> Option<&'static Self> {
        Self::find_for_kind(message.approval.as_ref().map_or(&message.kind, |(template, _)| template))
    }

    pub(super) fn is_alarm(&self) -> bool {
        TextMessage { kind: self.kinds.to_owned(), ..TextMessage::default() }.is_alarm()
    }

    pub fn list_variables(&self) -> impl Iterator<Item = &'static str> {
        self.text.split("${").skip(1).filter_map(|rest| rest.split('}').next())
    }

    /// Each variable with 1 to `chars_max` characters, none of which could make a link.
    pub fn fill_variables(&self, message: &TextMessage, chars_max: usize) -> Vec<(&'static str, String)> {
        let fill = |variable| {
            let own: Vec<char> = extract_value(message, variable)
                .unwrap_or_default()
                .chars()
                .filter(|c| c.is_alphanumeric() || ":、".contains(*c))
                .collect();
            match own.len().saturating_sub(chars_max) {
                _ if own.is_empty() => "见平台".to_owned(),
                0 => own.iter().collect(),
                // The smallest place stands last.
                over if variable == "place" => own.iter().skip(over).collect(),
                _ => own.iter().take(chars_max - 1).chain(&['…']).collect(),
            }
        };
        self.list_variables().map(|variable| (variable, fill(variable))).collect()
    }
}
