annual-part = { $n ->
    [1] 一
    [2] 二
   *[3] 三
}、{ $text }
annual-stage = （{ $n ->
    [1] 一
    [2] 二
    [3] 三
    [4] 四
    [5] 五
   *[6] 六
}）{ $text }
annual-point = （{ $n ->
    [1] 一
    [2] 二
    [3] 三
    [4] 四
   *[5] 五
}）{ $text }
annual-heading-work = 工作开展情况
annual-heading-organisation = 组织建设：凝聚各方力量
annual-heading-decide = 决策共谋：办什么由群众商量
annual-heading-build = 发展共建：把实事办到家门口
annual-heading-manage = 建设共管：建好还要管好
annual-heading-evaluate = 效果共评：好不好请群众评判
annual-heading-share = 成果共享：让群众得到实惠
annual-heading-problems = 存在的问题
annual-heading-next_steps = 下一步工作打算
annual-marks = “{ $text }”
annual-place-gap = { "" }
annual-whole-year = { $year }年
annual-first-months = { $year }年{ $month ->
    [1] 1月
   *[other] 1至{ $month }月
}
annual-summary = { $period }，{ $name }开展共同缔造工作
annual-summary-programme = { $period }，{ $name }组织实施{ $list }
annual-tell-results = 办成群众身边的实事{ $n }件
annual-tell-spent = 有记录的投入共{ $n }
annual-spent-by-all = 各方为此投入{ $money }
annual-tasks = 对照工作方案逐项抓落实，{ $all }项任务已办结{ $n }项
annual-tasks-named = 分别是{ $list }
annual-lead-network = 把组织建到群众身边
annual-tell-branches = 已建立分会{ $n }个
annual-tell-active_branches = 其中{ $n }个开展了活动
annual-tell-coverage_needed = 应建的{ $n }个商会、联谊会中
annual-tell-coverage_met = 已建成{ $n }个
annual-lead-activities = 各类组织以活动为纽带
annual-tell-activities = 开展{ $kinds }等活动{ $n }次
annual-with-branches = { $name }及{ $n }个分会
annual-only-branches = { $name }的{ $n }个分会
annual-deed-by = { $who }{ $what }
annual-deed-activity = 开展活动{ $n }次
annual-deed-survey = 组织调研、评议{ $n }次
annual-deed-talk = 同群众议事{ $n }场
annual-deed-advice = 为{ $n }个方案出谋划策
annual-deed-match = 牵线搭桥{ $n }次
annual-deed-promise = 兑现承诺{ $n }项
annual-deed-base = 运营或共建实践基地{ $n }个
annual-deed-result = 参与办成实事{ $n }件
annual-deed-trades = 对接的资源有{ $list }
annual-other-associations = 另有{ $n }个商会、联谊会参与了相关工作
annual-kept-promise = { $month }，兑现了在{ $place }作出的“{ $what }”的承诺
annual-base = { $name }设在{ $place }，由{ $who }运营
annual-base-partners = { $who }参与共建
annual-base-theme = 围绕{ $theme }服务群众
annual-base-results = 从运行情况看，{ $text }
annual-base-services = 基地提供的服务是：{ $text }
annual-lead-needs = 坚持问需于民
annual-tell-matters = 列为公开事项{ $n }件
annual-subjects-most = 群众反映较多的是{ $list }
annual-lead-talks = 群众的事同群众商量
annual-tell-talks = 以{ $kinds }等形式议事{ $n }场
annual-lead-advice = 议事中广泛听取各方意见
annual-survey = { $month }，{ $who }组织开展“{ $title }”
annual-survey-sheets = 收回问卷{ $n }份
annual-answers = 问到“{ $question }”，{ $all }份答卷中
annual-answers-first = 选{ $list }的最多，{ $equals ->
    [1] 有
   *[other] 各有
}{ $n }份
annual-answers-second = 其次是{ $list }，{ $equals ->
    [1] 有
   *[other] 各有
}{ $n }份
annual-themes = 群众的留言梳理为{ $n }条意见
annual-themes-among = { $list }等{ $n }条
annual-themes-done = { $list }已经办成
annual-themes-taken_up = { $list }已受理、尚未办成
annual-themes-explained = { $list }已向群众作出说明
annual-themes-failed = { $list }没有办成
annual-themes-untouched = { $list }还没有受理
annual-fate-done = 调研意见，已办成
annual-fate-taken_up = 调研意见，已受理
annual-fate-explained = 调研意见，已说明
annual-fate-failed = 调研意见，没办成
annual-fate-untouched = 调研意见，尚未受理
annual-spread = 办成的{ $n }件实事分布在{ $villages }个村（社区）
annual-spread-categories = 以{ $list }方面的居多
annual-lead-projects = 需要动工的按项目推进
annual-lead-funding = 已建和在建项目多方筹资筹劳
annual-lead-matches = 把村里的需求同各方资源对接起来
annual-tell-agreements = 已说定{ $n }项
annual-result-named-a = 针对{ $place }“{ $title }”的问题，{ $who }牵头办理，{ $month }完成“{ $thing }”
annual-result-named-b = 在{ $place }，{ $who }为解决“{ $title }”的问题，组织实施“{ $thing }”，{ $month }完成
annual-result-named-c = { $month }，{ $who }在{ $place }办成“{ $thing }”，“{ $title }”一事有了着落
annual-result-unnamed-a = { $place }“{ $title }”一事由{ $who }负责办理，{ $month }办结
annual-result-unnamed-b = { $month }，{ $who }办结了{ $place }的“{ $title }”一事
annual-doer-township = 镇政府
annual-doer-county = 县里
annual-result-advised = 其间得到{ $who }的指导
annual-result-account = 办理情况是：{ $text }
annual-result-cost-a = 这件事共投入{ $money }
annual-result-cost-b = 前后花费{ $money }
annual-result-households-a = { $n }户群众受益
annual-result-households-b = 惠及群众{ $n }户
annual-result-kept = 日常由{ $who }管护
annual-from-residents = 群众出资{ $money }
annual-from-labour = 各方投工{ $days }
annual-from-awards = 以奖代补资金到账{ $money }
annual-gift-money = { $who }出资{ $money }
annual-gift-things = { $who }提供{ $things }
annual-gift-both = { $who }出资{ $money }并提供{ $things }
annual-gift-to = { $who }为{ $place }“{ $project }”
annual-giver-unnamed = 一家不具名的单位
annual-verdict-surveyed = 回访的{ $all }份答卷中，{ $n }份认为得到了实在的好处
annual-no-resident = 不过，仍有群众认为这件事还没有办好
annual-no-supervision = 不过，监督委员会查出的问题还没有通过复查
annual-no-rectification = 不过，评议中发现的问题还没有整改完
annual-no-objection = 不过，还有异议没有答复
annual-no-raised-again = 不过，又有群众反映这件事，目前还在办理
annual-no-resolution = 不过，它依据的决议已经失效
annual-result-failed = { $place }“{ $title }”一事没有办成，{ $month }停办
annual-result-lost = 已花费{ $money }
annual-result-reason = 原因是：{ $text }
annual-lead-upkeep = 坚持建管并重
annual-tell-facilities = { $n }处设施登记入册、明确了管护方
annual-lead-faults = 设施坏了有处报
annual-tell-faults_mended = 已修好{ $n }次
annual-lead-evaluate = 事情办完以后请群众打分
annual-tell-satisfaction = 开展满意度调查{ $n }次
annual-brands = 经综合评选，共有{ $n }个做法获评乡镇品牌或村级特色
annual-brands-named = 分别是{ $list }
annual-brand-name = { $place }“{ $name }”
annual-brand-township = { $name }获评乡镇品牌
annual-brand-village = { $name }获评村级特色
annual-brand-results = 已用这个办法办成实事{ $n }件
annual-brand-practice = 做法是：{ $text }
annual-brand-reason = 评审认为，{ $text }
annual-lead-share = 从各村公布的受益情况看
annual-lead-cases = 把做法和不足一并写下来
annual-tell-cases = 发布案例{ $n }个，供各地借鉴
annual-problem-answers = 回应群众还不够及时
annual-problem-delivery = 一些事没有按计划办成
annual-problem-upkeep = 设施管护还有短板
annual-problem-consensus = 有的事还没有形成共识
annual-problem-coverage = 组织覆盖还有空白
annual-no-problems = 本期记录中没有久未答复、到期未办、中途放弃等问题。
annual-open-tasks = 继续抓好尚未办结的{ $n }项任务：{ $list }
annual-figures = 主要数据
annual-row-decide_households = 参与议事的户（至少）
annual-row-build_households = 出资出力的户（至少）
annual-row-manage_households = 参与轮值或预约设施的户（至少）
annual-row-evaluate_households = 参与评议的户（至少）
annual-row-share_households = 受益的户（至少）
annual-row-talks = 群众议事
annual-row-given_money = 自愿出资
annual-row-given_labour = 自愿投工
annual-row-levied_money = 一事一议筹资
annual-row-levied_labour = 一事一议筹劳
annual-row-awards = 以奖代补
annual-told = 写入总结的事项
annual-told-hint = 每勾选一项生成一段。已预选几项，可以增减。未勾选的仍计入数字，存在的问题仍会写入。
annual-choices-results = { $month }办完的事
annual-choices-bases = 实践基地
annual-choices-brands = 品牌和特色
refusal-annual-too-much-told = 最多勾{ $max }项。
city-brands = { $name }评出的品牌和特色有{ $list }。
city-case = { $name }：{ $text }
annual-verdict-confirmed-a = 反映问题的群众已确认办好
annual-verdict-confirmed-b = 办理结果得到反映人认可
annual-task-dropped = “{ $goal }”这项任务已取消，原因是：{ $reason }
annual-activity-study = 学习交流
annual-activity-activity = 群众性活动
annual-activity-service = 便民服务
annual-activity-matter_handled = 帮办实事
annual-activity-deployment = 工作部署
annual-result-refused = { $place }“{ $title }”一事没能办理，{ $month }已向群众答复
